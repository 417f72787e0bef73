/**
 * What a brand records about its market by REST: deliveries, lost goods, testers and visits of sellers.
 *
 * <p>program → <b>market resources</b> → use case
 */
@NullMarked
package com.jitrace.app.web.rest.market;

import org.jspecify.annotations.NullMarked;
