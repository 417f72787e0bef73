package com.jitrace.app.exchange.epcis.step;

import com.jitrace.app.exchange.epcis.format.EpcisEvent;
import com.jitrace.chain.entry.AuthorisableAct;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** What must be known of all events before the first is mapped. EPCs are canonical. */
final class EpcisDocumentOutline {
    final Map<Integer, Long> times = new TreeMap<>();
    final Set<String> epcs = new HashSet<>();
    final Set<String> parents = new HashSet<>();

    /** In the order of the document. */
    final Set<String> children = new LinkedHashSet<>();

    /** By the place of the event. */
    final Map<Integer, List<String>> commissioned = new TreeMap<>();

    /** @param counts false for an error declaration and its event */
    void add(int place, EpcisEvent event, boolean counts) {
        List<String> named = event.epcs(EpcisEvent.EPC_FIELDS);
        epcs.addAll(named);
        if (event.isAggregation()) {
            parents.add(event.word("parentID"));
            children.addAll(named);
        }
        if (counts) {
            times.put(place, event.time());
            EpcisActMapping.of(event)
                    .filter(AuthorisableAct.RELEASE::equals)
                    .ifPresent(release -> commissioned.put(place, named));
        }
    }

    /** EPCIS gives the order in a document no meaning. */
    List<Integer> placesByTime() {
        return times.entrySet().stream()
                .sorted(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .toList();
    }
}
