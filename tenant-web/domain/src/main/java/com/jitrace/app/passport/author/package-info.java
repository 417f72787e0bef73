/**
 * Says who writes which passports: a brand its own, and a partner the fields that the brand allows.
 *
 * <p>subject → <b>author</b> → writing → version
 */
@NullMarked
package com.jitrace.app.passport.author;

import org.jspecify.annotations.NullMarked;
