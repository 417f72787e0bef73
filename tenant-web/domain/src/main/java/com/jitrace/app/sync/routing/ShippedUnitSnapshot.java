package com.jitrace.app.sync.routing;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.text.IndexSpan;
import java.util.List;
import java.util.Map;

/**
 * What a unit held when it was shipped, and its history until then. Its addressee learns it only now, because a unit is packed before its receivers are
 * known.
 *
 * @param units the shipped unit and all that are in it, each with the unit that directly contains it, or ""
 */
public record ShippedUnitSnapshot(Map<String, String> units, List<Items> items, List<Step> steps) {
    public record Items(BatchRef ref, IndexSpan span, String unit) {}

    public record Step(String unit, long leaf, String act, String author, PartyId to, String entry, long blockTime) {}
}
