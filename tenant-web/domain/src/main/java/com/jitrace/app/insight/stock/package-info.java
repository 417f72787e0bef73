/** Lists goods, products and orders page by page, and turns chosen rows into items.
 *
 * <p>read model → <b>stock</b> → page → capture
 */
@NullMarked
package com.jitrace.app.insight.stock;

import org.jspecify.annotations.NullMarked;
