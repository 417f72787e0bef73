/**
 * A brand's alerts and thresholds for programs.
 *
 * <p>program → <b>alert</b> → channel
 */
@NullMarked
package com.jitrace.app.web.rest.alert;

import org.jspecify.annotations.NullMarked;
