/**
 * Files on items, lots and heats, and the ZIP files beside sheets, for programs.
 *
 * <p>request → <b>resource</b> → use case
 */
@NullMarked
package com.jitrace.app.web.rest.attachment;

import org.jspecify.annotations.NullMarked;
