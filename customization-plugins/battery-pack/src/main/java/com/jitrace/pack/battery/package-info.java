/**
 * Batteries under Regulation (EU) 2023/1542: their passport, rules and second life.
 *
 * <p><b>battery</b> → spi → platform
 *
 * <h2>Battery Pass 1.2</h2>
 *
 * <p>The Battery Pass 1.2 format cannot represent everything:
 *
 * <ul>
 *   <li>It has no category for portable or starter batteries.
 *   <li>It accepts only links for {@code safety}, {@code cycle-test} and {@code test-results}; plain text is omitted.
 *   <li>A month becomes its first day. The warranty is given as the month in which it ends, without the year.
 *   <li>The idle temperature is one number up to 60 °C, so the upper end of the range is used.
 *   <li>Power is given in percent of the permitted maximum, and remaining capacity in kWh at the nominal voltage.
 *       {@code lastUpdate} is the time of the passport's version, not of a measurement.
 * </ul>
 *
 * <h2>Sources</h2>
 *
 * <ul>
 *   <li>Regulation (EU) 2023/1542, Articles 13 and 77, Annexes VI and XIII, as the guidance cites them.
 *   <li>European Commission, <i>Digital Batteries Passport: data points by category</i>, version 1.0 (CC BY 4.0), in
 *       OpenEPCIS's transcription. Version 2.0 is not covered.
 *   <li>OpenEPCIS DPP-Ready provides the JSON field names. Its example batteries can be imported. Only the names are
 *       kept from lists of substances or materials.
 *   <li>Battery Pass data model 1.2: its files can be imported, one aspect after the other. Enter countries, power,
 *       resistance, remaining capacity, recycled shares and the four tables by hand, because that model uses other
 *       units or formats.
 * </ul>
 */
@NullMarked
package com.jitrace.pack.battery;

import org.jspecify.annotations.NullMarked;
