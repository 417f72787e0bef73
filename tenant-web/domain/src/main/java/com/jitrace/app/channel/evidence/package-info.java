/**
 * Hands a case over: as a PDF with the items' proofs, for a partner or an authority, and as a list of its items.
 *
 * <p>casework → <b>evidence</b> → download
 */
@NullMarked
package com.jitrace.app.channel.evidence;

import org.jspecify.annotations.NullMarked;
