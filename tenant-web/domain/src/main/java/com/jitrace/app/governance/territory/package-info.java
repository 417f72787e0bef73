/**
 * Keeps where each partner may sell and since when, down to cities and counties. The chain's authorisations name only regions.
 *
 * <p>page, file or API → <b>territory</b> → verdict
 */
@NullMarked
package com.jitrace.app.governance.territory;

import org.jspecify.annotations.NullMarked;
