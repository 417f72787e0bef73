/**
 * Pages on which a brand answers consumers: their reports, and owners who lost their key.
 *
 * <p>layout → <b>consumer</b> → use case
 */
@NullMarked
package com.jitrace.app.web.console.consumer;

import org.jspecify.annotations.NullMarked;
