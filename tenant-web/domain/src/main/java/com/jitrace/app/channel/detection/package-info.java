/**
 * Finds what does not fit in checks, deliveries and refused steps, and tries other thresholds on a brand's own history.
 *
 * <p>event log → <b>detection</b> → alert
 *
 * <h2>Sources and voices</h2>
 *
 * <p>A source is a /24 in IPv4 or a /48 in IPv6. The voices of some checked items are their number, but at most one
 * for each source.
 *
 * <ul>
 *   <li><strong>One source raises at most a weak alert.</strong> So does a diversion whose rule holds by items but not
 *       by voices, and a code's score below amber that fewer than 3 sources made.
 *   <li><strong>Such an alert names no partner</strong>, and has the reason {@code few-sources}. It counts against
 *       nobody in the ranking or the monthly report. It names the partner once enough sources agree, or a person takes
 *       the case, asks the partner or confirms the alert.
 *   <li><strong>One source turns no page amber or red</strong> for other consumers. It can take green away only by ten
 *       checks, which need five days. Its report changes no page.
 *   <li>A right hidden code or a chip's signature is evidence of its own. Alerts about registrations, skipped counters
 *       and second chips need no second source.
 * </ul>
 *
 * <p><strong>Many phones can share a carrier's network, and they are counted.</strong> A source has no limit across
 * items, and adds up to 2 checks a day to each. All of these are in the totals, on the map, in the score and in an
 * alert's figures. So goods that are diverted into one carrier's network still raise a weak alert, and a code that is
 * copied there still loses green. Other networks make the alert stronger.
 *
 * <p>A source is not a person: somebody with Wi-Fi and mobile data has two, and can put an open question on an item's
 * page until the brand closes the reports.
 *
 * <h2>Cases and trips</h2>
 *
 * <p>The items that were shipped in one case are one trip, and so is a loose item. Each least number of items below
 * must hold for trips too. A share is taken of items, but its chance is judged as if it had only so many
 * observations as it has trips.
 *
 * <h2>Diversion within a country</h2>
 *
 * <p>The share applies to one <strong>destination</strong>: a city of the partner's own province, or another province
 * as a whole. For example, 40 bottles of the Shantou dealer in Shenzhen raise a strong alert, and five bottles in five
 * provinces raise none.
 *
 * <p>Few items of each lot are checked with a place, so JiTrace adds up the partner's lots over 90 days. It also
 * judges each lot alone, without a time limit. Both lead to one alert for the partner and destination, which needs all
 * of these:
 *
 * <ul>
 *   <li>At least 5 items are there, or the brand's threshold if that is higher.
 *   <li>Their share is at least 20 %. From 10 % (half the threshold) the alert is weak.
 *   <li>The share is over 1.5 times the usual one, and would arise by chance less than once in 500 times.
 * </ul>
 *
 * <p>The <strong>usual share</strong> is that of the province's other partners in the same destination, over 90 days,
 * but at least 3 % and at most 25 %. While they have few checks, it is near 15 % for the province's capital, where
 * many presents go, and near 5 % elsewhere.
 *
 * <table>
 *   <tr><th>case <th>counts as
 *   <tr><td>a position within the tolerance of the territory <td>inside
 *   <tr><td>a position in a neighbouring city <td>a sign for a weak alert only, because the nearest town can be across
 *       the border
 *   <tr><td>a typed city, also a neighbouring one <td>a full sign
 *   <tr><td>a chosen county, where the partner has other counties of that city <td>a destination of its own, whose usual
 *       share is 20 %
 *   <tr><td>that city without a county <td>inside for other destinations, and left out for counties
 *   <tr><td>an item that two people check outside the territory in two cities of one province <td>an item in the first
 *       of them
 *   <tr><td>a consumer who changes their place on the same day <td>the last place, after up to two changes
 *   <tr><td>a sale that the partner recorded in a city outside its territory <td>a full sign in that city, and an
 *       alert of its own
 *   <tr><td>at least 20 items outside, without such a destination <td>a weak alert, if their share passes with a
 *       margin of 3 (see below)
 * </table>
 *
 * <h2>Abroad, and guessed places</h2>
 *
 * <p>Here JiTrace groups each partner's items by lot, or by batch if they have no lot. At least 3 items and at least
 * 20 % must be abroad to raise an alert. To avoid chance alerts from small samples, the share is taken as the lower
 * bound of the Wilson score interval, with a margin of 0.25 standard deviations.
 *
 * <p>Many consumers give no place, so guessed places count too:
 *
 * <table>
 *   <tr><th>guess <th>raises an alert when
 *   <tr><td>another country <td>twice as many items are there, and their share passes with a margin of 3
 *   <tr><td>one foreign country <td>at least 4 items and 10 % of those checked (half the usual threshold) are there,
 *       and the partner's other lots make that less likely than 1 in 10,000; they show what VPNs and travellers do in
 *       its market
 *   <tr><td>another province <td>five times as many items and half of the lot are outside; this alert is weak
 * </table>
 *
 * <p>These rules for shares also apply to all lots of a partner together, over 90 days, if at least 3 of the items are
 * not from its worst lot. A partner that diverts many small lots therefore gets one alert.
 *
 * <h2>Simulated quarters</h2>
 *
 * <p>{@code SimulatedQuarterIT} in {@code .ci/deep app} sends a quarter's scans through the verdict's rules and the
 * detectors. <strong>All its rates are assumptions:</strong>
 *
 * <ul>
 *   <li>1,000,000 items in lots of 1,000 go to 20 partners, of which 16 record nothing.
 *   <li>3 % of the items are scanned, a fifth of them twice. One scan in twenty has a typed place, and 5 % of the
 *       guessed countries are wrong, mostly in favour of three countries with VPNs.
 *   <li>Of the scanned items, 5 % are in sets, 10 % are presents, 4 % travel abroad, 3 % are shown to friends and 0.5
 *       % have a keen owner. About 200 testers are marked as such.
 *   <li>Half of a place's scans come through 20 carrier networks. One hostile source checks 30 items of each of 5
 *       honest lots with a foreign place, and one more item of each twice a day for 20 days.
 *   <li>20 troubles are planted: 1,000 copies of a code, 500 diverted items from one or two lots, or a stolen pallet
 *       that the brand marks after ten days.
 * </ul>
 *
 * <table>
 *   <tr><th> <th>limit <th>seeds 2 and 3, each
 *   <tr><td>honest checks that read amber or red <td>0.1 % <td>none
 *   <tr><td>medium or strong alerts without cause, in the quarter <td>15 <td>none
 *   <tr><td>troubles among the first 30 alerts <td>at least 18 <td>20
 *   <tr><td>strong alerts about the hostile source's lots <td>none <td>none
 * </table>
 *
 * <h2>A quarter with city dealers</h2>
 *
 * <p>{@code SimulatedCityQuarterIT} sends a quarter inside China through the verdict's rules, the counting and the
 * detectors. The error of positions is measured; <strong>all other rates are assumptions:</strong>
 *
 * <ul>
 *   <li>1,000,000 bottles in 200 lots go to 1,300 dealers that have one city each and record nothing. Half of the
 *       dealers get under 470 bottles, and one in a hundred over 4,700.
 *   <li>3 % of the bottles are scanned, a fifth of them twice and 3 % by a whole table. A third are scanned with a
 *       position. No place is typed or guessed.
 *   <li>A quarter travel as gifts. Half of those go to the province's capital, and the others equally to a
 *       neighbouring city, a city of the province and any city.
 *   <li>The nearest town gives the true city for 87.8 % of the positions. It is within the tolerance for 96.7 %, and
 *       at least a neighbour for 99.4 %.
 *   <li>Half of a city's scans come through 20 carrier networks.
 *   <li>20 dealers with at least 2,500 bottles each move 2,000 of them. Five each choose a neighbouring city, the
 *       capital, any city of their province, and a city of another province.
 * </ul>
 *
 * <p>The constants were chosen with a simpler model and seed 1. This command measures another seed:
 *
 * <pre>
 * .ci/test -pl tenant-web/domain -am -Dseed=5830 -Dit.test=SimulatedCityQuarterIT
 * </pre>
 *
 * <table>
 *   <tr><th> <th>limit <th>seed 5830 <th>seed 27114
 *   <tr><td>honest checks that read a warning <td>0.1 % <td>0 of 37,635 <td>0 of 37,744
 *   <tr><td>medium or strong alerts without cause, in the worst month <td>5 <td>2 <td>0
 *   <tr><td>diverting dealers among the first 30 alerts <td>17 of 20 <td>19 <td>19
 * </table>
 *
 * <p>About half of these dealers have only a weak alert. Both that were missed sent their bottles to the province's
 * capital, where they look like presents.
 */
@NullMarked
package com.jitrace.app.channel.detection;

import org.jspecify.annotations.NullMarked;
