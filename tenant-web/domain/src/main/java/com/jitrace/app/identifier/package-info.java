/**
 * The ids of parties, products and batches. They often stand side by side in a call, so each has a type of its own and the compiler finds a
 * mix-up.
 *
 * <p>a request, a row or a statement of the chain → <b>identifier</b> → use cases and queries
 */
@NullMarked
package com.jitrace.app.identifier;

import org.jspecify.annotations.NullMarked;
