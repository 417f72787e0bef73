/**
 * The inputs that several pages share: a place, a range of items, and the columns of a table.
 *
 * <p>layout → <b>form</b> → use case
 */
@NullMarked
package com.jitrace.app.web.console.form;

import org.jspecify.annotations.NullMarked;
