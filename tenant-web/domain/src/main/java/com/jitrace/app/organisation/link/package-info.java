/**
 * Makes, opens and ends secret links of all purposes. Each database has one table of their hashes.
 *
 * <p>use case → <b>link</b> → address with the secret after {@code #} → the purpose's handler
 */
@NullMarked
package com.jitrace.app.organisation.link;

import org.jspecify.annotations.NullMarked;
