/**
 * Pages about accounts: applying for admission, accepting an invitation, the team, the user's account and the security log.
 *
 * <p>layout → <b>account</b> → use case
 */
@NullMarked
package com.jitrace.app.web.console.account;

import org.jspecify.annotations.NullMarked;
