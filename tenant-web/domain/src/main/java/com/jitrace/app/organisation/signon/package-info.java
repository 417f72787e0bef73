/**
 * Single sign-on by OpenID Connect at an organisation's own identity provider.
 *
 * <p>identity provider → <b>signon</b> → account → security filter
 */
@NullMarked
package com.jitrace.app.organisation.signon;

import org.jspecify.annotations.NullMarked;
