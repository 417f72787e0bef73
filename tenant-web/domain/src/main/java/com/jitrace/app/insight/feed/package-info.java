/**
 * Lets programs follow what happens to their organisation.
 *
 * <p>event log → <b>feed</b> → REST
 */
@NullMarked
package com.jitrace.app.insight.feed;

import org.jspecify.annotations.NullMarked;
