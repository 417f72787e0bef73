/**
 * Wines and spirits: what their labels state, the EU's electronic label, baijiu, and opened bottles.
 *
 * <p><b>wine</b> → spi
 *
 * <h2>Ingredients that the electronic label translates</h2>
 *
 * <table>
 *   <tr><th>write <th>shown as
 *   <tr><td>grapes, sucrose, concentrated grape must, tirage liqueur, expedition liqueur <td>the same, translated
 *   <tr><td>sulphites, E220, E224, E228 <td>preservative (SULPHITES)
 *   <tr><td>egg, milk <td>EGG, MILK
 *   <tr><td>E202, E242, E1105 <td>preservative, with the number; E1105 also with EGG
 *   <tr><td>E300 <td>antioxidant (E300)
 *   <tr><td>E270, E296, E330, E334 <td>acidity regulator, with the number
 *   <tr><td>E353, E414, E456, E466 <td>stabiliser, with the number
 * </table>
 *
 * <h2>Sources</h2>
 *
 * <table>
 *   <tr><th>subject <th>source <th>checked against
 *   <tr><td>the declaration and its date; energy and allergens in print; no tracking <td>Regulation (EU) 2021/2117;
 *       Commission Notice C/2023/1190 <td>trade summaries; later amendments not checked
 *   <tr><td>classes of additives <td>Delegated Regulation (EU) 2019/934 <td>not confirmed
 *   <tr><td>processes of baijiu <td>GB/T 10781, 20821 and 20822 <td>trade summaries
 *   <tr><td>aroma types; standard, licence and warning on the label <td>GB/T 15109, GB 7718, GB 2757 <td>not confirmed
 *   <tr><td>25 °C and 24 hours <td>the pack's defaults <td>no legal limit
 * </table>
 */
@NullMarked
package com.jitrace.pack.wine;

import org.jspecify.annotations.NullMarked;
