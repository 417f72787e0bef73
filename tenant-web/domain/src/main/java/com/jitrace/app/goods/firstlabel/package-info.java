/**
 * Leads a new brand through the ordinary use cases to its first label: product, codes, print order, release.
 *
 * <p>catalogue → code → printing → <b>firstlabel</b>
 */
@NullMarked
package com.jitrace.app.goods.firstlabel;

import org.jspecify.annotations.NullMarked;
