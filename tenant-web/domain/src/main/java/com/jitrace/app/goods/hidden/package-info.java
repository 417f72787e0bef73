/**
 * Remembers which items can have a hidden code on their label.
 *
 * <p>export, printing → <b>hidden</b> → page, campaign
 */
@NullMarked
package com.jitrace.app.goods.hidden;

import org.jspecify.annotations.NullMarked;
