package com.jitrace.app.goods.transport;

import com.jitrace.app.text.LocalisableMessage;
import java.util.SortedMap;

/**
 * What became of reported positions.
 *
 * @param skipped those of a minute that has a waypoint already
 * @param refused by their index in the report
 * @param open whether the transport is still on its way
 */
public record AddedWaypoints(
        String trackingNumber, int stored, int skipped, SortedMap<Integer, LocalisableMessage> refused, boolean open) {}
