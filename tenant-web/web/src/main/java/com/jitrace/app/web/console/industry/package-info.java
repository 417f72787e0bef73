/**
 * Console pages for a brand's industry packs, their findings and reports, and its own fields, steps and rules.
 *
 * <p>form → <b>industry</b> → use case
 */
@NullMarked
package com.jitrace.app.web.console.industry;

import org.jspecify.annotations.NullMarked;
