package com.jitrace.app.consumer.unsealing;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.OpenedItem;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.ObserveStatement;
import com.jitrace.chain.merkle.Hash;
import java.util.Optional;
import java.util.stream.Stream;

/** The observations about a seal on the chain (docs/spec/documents.md). A journey has no kinds, so each is known there by a fixed {@code doc}. */
public enum UnsealingObservation {
    OPENED(OpenedItem.OBSERVATION),
    WITHDRAWN(OpenedItem.WITHDRAWAL);

    private final String kind;
    private final String doc;

    UnsealingObservation(String kind) {
        this.kind = kind;
        this.doc = Hash.over(CanonicalJson.EMPTY.with("step", kind).canonical()).hex();
    }

    /** @param byBrand whether the item's brand wrote the event; partners can write any observation */
    public static Optional<UnsealingObservation> of(ItemJourneyStep event, boolean byBrand) {
        return byBrand && event.act().equals("observe")
                ? Stream.of(values())
                        .filter(step -> step.doc.equals(event.doc()))
                        .findFirst()
                : Optional.empty();
    }

    public String kind() {
        return kind;
    }

    public ObserveStatement about(BatchRef ref, int index, EventDetails details) {
        return new ObserveStatement(
                EventGoods.items(ref.value(), IndexRanges.ofIndices(index)), kind, details.withDoc(doc));
    }
}
