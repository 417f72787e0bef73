/**
 * The console's one list, on PrimeFaces' lazy table: its state in the address, actions on ticked rows, and exports.
 *
 * <p>page → <b>list</b> → use case
 */
@NullMarked
package com.jitrace.app.web.console.list;

import org.jspecify.annotations.NullMarked;
