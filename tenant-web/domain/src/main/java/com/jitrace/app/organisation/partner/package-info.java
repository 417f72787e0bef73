/** A brand's directory of its partners: their names and details, and which of them can see each other as addressees.
 *
 * <p>governance admits a party → <b>partner</b> → pages of movements
 */
@NullMarked
package com.jitrace.app.organisation.partner;

import org.jspecify.annotations.NullMarked;
