/**
 * Does what a buyer's hidden code stands for: records the item as opened, and gives its voucher.
 *
 * <p>cap → <b>hiddencode</b> → unsealing, campaign
 */
@NullMarked
package com.jitrace.app.consumer.hiddencode;

import org.jspecify.annotations.NullMarked;
