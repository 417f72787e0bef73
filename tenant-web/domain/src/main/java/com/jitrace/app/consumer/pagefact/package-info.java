/**
 * The step values and files that a brand shows to consumers, and the documents that prove them.
 *
 * <p>own rules, steps, attachments → <b>page facts</b> → verdict, proof
 */
@NullMarked
package com.jitrace.app.consumer.pagefact;

import org.jspecify.annotations.NullMarked;
