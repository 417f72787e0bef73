/** Stores the products of a brand and every version of their data.
 *
 * <p>page or API → <b>catalogue</b> → outbox → chain
 *
 * <h2>A web shop's export</h2>
 *
 * <p>Rows without a barcode are skipped, variants inherit their product's text, and HTML is removed from descriptions.
 * Of several barcodes, the first under the brand's prefix is used. Eight digits that begin with 0 are a UPC-E if the
 * check digit matches. An SKU has up to 100 characters, and consumers do not see it.
 */
@NullMarked
package com.jitrace.app.goods.catalogue;

import org.jspecify.annotations.NullMarked;
