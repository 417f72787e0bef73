/**
 * Reads long lists for people: searched, sorted, counted, and one page or portion at a time.
 *
 * <p>use case → <b>listing</b> → database
 */
@NullMarked
package com.jitrace.app.organisation.listing;

import org.jspecify.annotations.NullMarked;
