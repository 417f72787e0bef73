/**
 * The page behind an owner's proof link.
 *
 * <p>ownership → <b>prooflink</b> → template
 */
@NullMarked
package com.jitrace.app.web.publicpage.prooflink;

import org.jspecify.annotations.NullMarked;
