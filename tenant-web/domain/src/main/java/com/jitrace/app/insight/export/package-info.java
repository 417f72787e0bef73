/**
 * Orders and logs the exports of the console's lists.
 *
 * <p>list → <b>export</b> → job
 */
@NullMarked
package com.jitrace.app.insight.export;

import org.jspecify.annotations.NullMarked;
