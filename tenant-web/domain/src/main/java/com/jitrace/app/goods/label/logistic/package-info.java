/** Prints GS1 logistic labels and packing lists for cases and pallets.
 *
 * <p>packing → <b>logistic</b> → label
 *
 * <h2>The label</h2>
 *
 * <p>It measures 100 × 150 mm. The lower GS1-128 has the SSCC (00), the upper one GTIN (02) and count (37), and the
 * DataMatrix all of these with lot and expiry. Bars are 32 mm high, with modules of 0.5 mm. A unit without an SSCC
 * gets a QR code of its id, which only JiTrace reads.
 */
@NullMarked
package com.jitrace.app.goods.label.logistic;

import org.jspecify.annotations.NullMarked;
