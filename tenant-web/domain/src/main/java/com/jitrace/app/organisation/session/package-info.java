/**
 * Stores the sessions of signed-in people, and knows where the request of a thread comes from; knows no accounts.
 *
 * <p>security → <b>session</b> → control database
 */
@NullMarked
package com.jitrace.app.organisation.session;

import org.jspecify.annotations.NullMarked;
