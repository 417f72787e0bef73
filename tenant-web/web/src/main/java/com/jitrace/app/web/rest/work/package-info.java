/** The state of work under way: submissions, approvals, jobs, events and notifications.
 *
 * <p>client → security → <b>rest.work</b> → use case
 */
@NullMarked
package com.jitrace.app.web.rest.work;

import org.jspecify.annotations.NullMarked;
