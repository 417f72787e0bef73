/**
 * What a domain shows to authorities and to other services: the filing numbers in its footer, and verification files at its root.
 *
 * <p>validated domain → <b>filing</b> → public pages
 */
@NullMarked
package com.jitrace.app.governance.filing;

import org.jspecify.annotations.NullMarked;
