/**
 * Lets people of a brand look up the goods that a seller offers, and opens a case for a test purchase or a shop visit.
 *
 * <p>scan → verdict → <b>inspection</b> → case
 */
@NullMarked
package com.jitrace.app.channel.inspection;

import org.jspecify.annotations.NullMarked;
