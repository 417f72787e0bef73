/** Regions and cities: their names in every language, their positions and distances.
 *
 * <p>typed text → <b>geo</b> → a region or a city
 *
 * <h2>Regions of cities</h2>
 *
 * <ul>
 *   <li>Each city from 15,000 people has a region, if its country has any. Where GeoNames and ISO 3166-2 divide a
 *       country differently, it is that of the nearest city that has one.
 *   <li>Hong Kong and Macao are {@code CN-HK} and {@code CN-MO}. A check that knows only "China" is outside them.
 *   <li>The distance to a country is that to its nearest region.
 * </ul>
 *
 * <h2>On the chain</h2>
 *
 * <p>The chain has regions, and a commitment to the city's text. A step's division follows from both, so older records
 * have one too.
 *
 * <p>Validators compare codes as texts. A step in a province is therefore recorded with the code that the partner's
 * authorisation names, such as {@code ES-CT} for a sale in Barcelona. A step that knows only its country has the
 * region {@code FR-ZZZ}, and needs an authorisation for the whole country.
 *
 * <h2>Sources of places</h2>
 *
 * <p>Regions and cities are looked up offline in data from Unicode CLDR and GeoNames. If a city's province or state
 * has no unique ISO 3166-2 match, only its country is used, because a guess could put a wrong region on the chain.
 */
@NullMarked
package com.jitrace.app.geo;

import org.jspecify.annotations.NullMarked;
