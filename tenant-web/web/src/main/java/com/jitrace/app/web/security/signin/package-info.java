/**
 * Signs people and programs in and out, and remembers the language and theme that a visitor chose.
 *
 * <p>client → security → <b>signin</b> → page | REST
 */
@NullMarked
package com.jitrace.app.web.security.signin;

import org.jspecify.annotations.NullMarked;
