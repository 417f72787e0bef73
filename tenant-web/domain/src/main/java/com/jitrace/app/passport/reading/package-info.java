/**
 * Gives each audience its share of a passport, with proofs; lists passports and makes the file for the registry.
 *
 * <p>subject → format → writing → version → grant → <b>reading</b>
 *
 * <h2>Passports of parts</h2>
 *
 * <p>If a line of the bill of material is shown to everyone, the product's page links to the passports of up to four
 * of its parts. The link tells the part's code and maker.
 */
@NullMarked
package com.jitrace.app.passport.reading;

import org.jspecify.annotations.NullMarked;
