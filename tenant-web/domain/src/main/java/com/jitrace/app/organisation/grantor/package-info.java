/**
 * Ties lasting access and links to the account and the API key that gave it, so that it ends with them.
 *
 * <p>account → <b>grantor</b> → provider, webhook, route, passport grant, link
 */
@NullMarked
package com.jitrace.app.organisation.grantor;

import org.jspecify.annotations.NullMarked;
