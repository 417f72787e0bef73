/**
 * Makes, hashes and judges passwords and random secrets, and slows guessing down; knows no accounts.
 *
 * <p>account → <b>credential</b>
 */
@NullMarked
package com.jitrace.app.organisation.credential;

import org.jspecify.annotations.NullMarked;
