/**
 * Sums up where a brand's goods are checked, and which of them have left their partner's territory.
 *
 * <p>check → sighting → <b>flow</b> → page, export
 */
@NullMarked
package com.jitrace.app.channel.flow;

import org.jspecify.annotations.NullMarked;
