/** Keeps a brand's label designs, lays out the labels of its items, and writes them as files with a manifest.
 *
 * <p>code → <b>label</b> → printing
 *
 * <h2>Texts</h2>
 *
 * <p>A design's own text has up to 200 characters in each language. Text is at least 1.5 mm high, or 2 mm at 203 dpi.
 * The code under a cap prefers modules of 0.33 mm.
 */
@NullMarked
package com.jitrace.app.goods.label;

import org.jspecify.annotations.NullMarked;
