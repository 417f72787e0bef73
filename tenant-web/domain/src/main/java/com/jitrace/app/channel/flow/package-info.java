/**
 * Sums up where a brand's goods are checked, and which of them have left their partner's territory.
 *
 * <p>check → sighting → <b>flow</b> → page, export
 *
 * <h2>What the map counts</h2>
 *
 * <p>An item outside its territory counts once, however often it was checked. The ranking counts at most one item for
 * each source. A guessed place has no city, so a province can have more checks than its cities together. An arrow
 * starts where the partner recorded the goods, or else in the first area of its territory. With a filter by partner,
 * only that partner's unsold items and only checks with a place are counted.
 *
 * <p>The channel map reads {@code channel_sum}, which changes in the transaction of each check. Change sightings only
 * through the repositories of {@code consumer.scananalysis}, which keep it in step. {@code ChannelMapBackfillTask} makes
 * the sums again if the version of {@code check_day} has risen without them, as after an upgrade or a change by hand.
 * Until then, and for a filter or the whole ranking of partners, the map counts the sightings.
 */
@NullMarked
package com.jitrace.app.channel.flow;

import org.jspecify.annotations.NullMarked;
