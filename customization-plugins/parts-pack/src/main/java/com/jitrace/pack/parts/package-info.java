/**
 * Parts: approval, date codes, moisture, tests and suspected counterfeits.
 *
 * <p><b>parts</b> → spi
 *
 * <h2>Sources</h2>
 *
 * <table>
 *   <tr><th>subject <th>source <th>checked against
 *   <tr><td>60 days <td>FAR 52.246-26 <td>a summary of the clause
 *   <tr><td>floor life <td>IPC/JEDEC J-STD-033 <td>summaries for MSL 1, 3 and 4; the others not confirmed
 *   <tr><td>levels and states of approval; traceability levels <td>AIAG PPAP manual; IPC-1782 <td>not confirmed
 *   <tr><td>a tenth of the tolerance <td>the pack's own rule <td>no standard
 * </table>
 */
@NullMarked
package com.jitrace.pack.parts;

import org.jspecify.annotations.NullMarked;
