/**
 * The public pages about the chain and its operator, and the download of the checker.
 *
 * <p>chain status, licences, legal texts → <b>trust</b> → template
 */
@NullMarked
package com.jitrace.app.web.publicpage.trust;

import org.jspecify.annotations.NullMarked;
