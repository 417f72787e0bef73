/**
 * The warehouses and shops of an organisation, their staff, and its time zone.
 *
 * <p>page, file or API → <b>site</b> → place of a movement, shops on the consumer's page
 */
@NullMarked
package com.jitrace.app.organisation.site;

import org.jspecify.annotations.NullMarked;
