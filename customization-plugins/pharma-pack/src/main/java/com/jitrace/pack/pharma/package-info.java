/**
 * Medicines: batches, dispensing, decommissioning and temperature excursions.
 *
 * <p><b>pharma</b> → spi
 *
 * <h2>Sources</h2>
 *
 * <table>
 *   <tr><th>subject <th>source <th>checked against
 *   <tr><td>lot and expiry; decommissioning; 10 days <td>Delegated Regulation (EU) 2016/161, Articles 4 and 13
 *       <td>guides for pharmacies (FMD Source, Numark)
 *   <tr><td>the other conditions for undoing <td>the same, Article 13 <td>not confirmed
 *   <tr><td>columns of the report <td>DSCSA, "transaction information" <td>not confirmed
 *   <tr><td>assessment after an excursion <td>good distribution practice <td>not confirmed
 * </table>
 */
@NullMarked
package com.jitrace.pack.pharma;

import org.jspecify.annotations.NullMarked;
