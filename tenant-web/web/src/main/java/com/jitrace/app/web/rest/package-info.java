/** What all REST resources under /api/v1 share: reading bodies, writing answers, long lists and faults.
 *
 * <p>client → security → <b>rest</b> → use case
 */
@NullMarked
package com.jitrace.app.web.rest;

import org.jspecify.annotations.NullMarked;
