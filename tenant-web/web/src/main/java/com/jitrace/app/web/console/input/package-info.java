/**
 * PrimeFaces' autocomplete, date picker and upload, set up once for the console's forms.
 *
 * <p>page → <b>input</b> → bean
 */
@NullMarked
package com.jitrace.app.web.console.input;

import org.jspecify.annotations.NullMarked;
