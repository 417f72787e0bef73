/** Finds the pages of adopted serials that have no GTIN.
 *
 * <p>vendor's link → <b>serial</b> → public page
 */
@NullMarked
package com.jitrace.app.web.publicpage.serial;

import org.jspecify.annotations.NullMarked;
