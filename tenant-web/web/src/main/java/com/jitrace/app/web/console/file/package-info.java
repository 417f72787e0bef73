/**
 * Uploads a file of any kind, shows what it would change, and takes corrections.
 *
 * <p>page → <b>file</b> → importing
 */
@NullMarked
package com.jitrace.app.web.console.file;

import org.jspecify.annotations.NullMarked;
