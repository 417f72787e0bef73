/**
 * Pages that order codes and record what happens to goods: releases, packing, shipments, deliveries and sales.
 *
 * <p>layout → <b>goods</b> → use case
 */
@NullMarked
package com.jitrace.app.web.console.goods;

import org.jspecify.annotations.NullMarked;
