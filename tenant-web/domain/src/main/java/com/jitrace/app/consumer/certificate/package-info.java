/** Writes an owner's certificate as a signed PDF or a W3C credential, and says whether one still holds.
 *
 * <p>ownership → <b>certificate</b> → file
 */
@NullMarked
package com.jitrace.app.consumer.certificate;

import org.jspecify.annotations.NullMarked;
