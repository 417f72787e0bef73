/**
 * Collects what a brand adds to an item's page below the verdict.
 *
 * <p>catalogue, campaign → <b>page</b> → public page
 *
 * <h2>Comparing a position</h2>
 *
 * <p>The script loads the towns of the item's country from {@code /static/towns.txt}. It sends only the nearest city,
 * and up to three more that have a town at most 20 km further away: {@code ?near=CN-4403,CN-4419}. The place fits if
 * any of them does. Far from that country it sends regions, which it finds in {@code /static/region-cells.txt}.
 *
 * <ul>
 *   <li><strong>The distance</strong> is measured between the centres of cities, and rounded to 10 km. It leads to the
 *       nearest part of the territory if the consumer is outside it, and else to the last recorded city. A sold item
 *       is compared with its place of sale, also if it has an owner.
 * </ul>
 *
 * <h2>A typed place</h2>
 *
 * <p>A name is accepted if it is the only match. So is a city with at least 100,000 inhabitants that is ten times as
 * large as any other of that name. Otherwise the page lists the matches, with those in the item's country first.
 */
@NullMarked
package com.jitrace.app.consumer.page;

import org.jspecify.annotations.NullMarked;
