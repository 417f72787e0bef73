/**
 * Collects what a brand adds to an item's page below the verdict.
 *
 * <p>catalogue, campaign → <b>page</b> → public page
 */
@NullMarked
package com.jitrace.app.consumer.page;

import org.jspecify.annotations.NullMarked;
