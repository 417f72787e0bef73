/**
 * Counts how often and from which regions a code was checked, and scores whether it is on more than one item; stores no names, addresses or
 * places finer than a city or county.
 *
 * <p>visit → <b>scananalysis</b> → verification, alerts
 *
 * <h2>Points of a score</h2>
 *
 * <table>
 *   <tr><th>reason <th>points <th>for
 *   <tr><td>{@code reader} <td>5 <td>one more device on this day
 *   <tr><td>{@code new-place} <td>5 <td>each region after the first that consumers name; at most one a day, and one
 *       for each source. The cities of a province are one region
 *   <tr><td>{@code before-release} <td>8 <td>a check before the release
 *   <tr><td>{@code second-claim} <td>30 <td>the right hidden code, although the item has an owner or somebody else has
 *       opened it
 *   <tr><td>{@code wrong-inner-code} <td>30 <td>a well-formed wrong hidden code; anyone can type one, so these points
 *       only alert the brand
 * </table>
 *
 * <p>The alert is medium from 4 named regions, or from 20 checks by 10 sources of which 4 were not the first of their
 * day.
 */
@NullMarked
package com.jitrace.app.consumer.scananalysis;

import org.jspecify.annotations.NullMarked;
