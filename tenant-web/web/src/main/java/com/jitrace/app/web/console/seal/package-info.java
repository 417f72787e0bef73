/**
 * The parts of a product's and an item's page that concern "opened".
 *
 * <p>layout → <b>seal</b> → use case
 */
@NullMarked
package com.jitrace.app.web.console.seal;

import org.jspecify.annotations.NullMarked;
