/**
 * Pages on which a brand invites and authorises its partners.
 *
 * <p>layout → <b>partner</b> → use case
 */
@NullMarked
package com.jitrace.app.web.console.partner;

import org.jspecify.annotations.NullMarked;
