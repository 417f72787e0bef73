package com.jitrace.app.exchange.epcis.history;

import com.jitrace.app.exchange.epcis.format.Epc;
import com.jitrace.app.exchange.epcis.format.EpcisEvent;
import com.jitrace.app.exchange.epcis.format.ExtensionNamespaces;
import com.jitrace.app.exchange.epcis.format.ValidatedEpcisEvent;
import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.goods.code.IssuedBatch;
import com.jitrace.app.goods.code.ItemCodeAccessService.RevealedCodes;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.chain.entry.ItemReference;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the read model knows of one entry, and the event that tells it. */
final class RecordedEntryEvent {
    static final int LISTED_ITEMS_MAX = 10_000;

    private record Words(String type, String action, String step, String disposition) {}

    /** Other acts, such as those of owners, are no events of the supply chain. */
    private static final Map<String, Words> WORDS = Map.ofEntries(
            object("release", "ADD", "commissioning", "active"),
            object("commission", "ADD", "commissioning", "active"),
            object("ship", "OBSERVE", "shipping", "in_transit"),
            object("receive", "OBSERVE", "receiving", "in_progress"),
            object("sell", "OBSERVE", "retail_selling", "retail_sold"),
            object("return", "OBSERVE", "receiving", "returned"),
            object("cancel", "DELETE", "decommissioning", "inactive"),
            object("destroy", "DELETE", "destroying", "destroyed"),
            object("observe", "OBSERVE", "other", ""),
            object("assign-lot", "OBSERVE", "urn:jitrace:step:assign-lot", ""),
            object("correct", "OBSERVE", "urn:jitrace:step:correct", ""),
            object("recall", "OBSERVE", "holding", "recalled"),
            object("lift", "OBSERVE", "urn:jitrace:step:lift", ""),
            object("stock-out", "DELETE", "decommissioning", ""),
            Map.entry("pack", new Words("AggregationEvent", "ADD", "packing", "")),
            Map.entry("unpack", new Words("AggregationEvent", "DELETE", "unpacking", "")),
            Map.entry("assemble", new Words("AssociationEvent", "ADD", "assembling", "")),
            Map.entry("disassemble", new Words("AssociationEvent", "DELETE", "disassembling", "")));

    /** @param author "" where the read model does not know it */
    record Head(long leaf, String act, long at, PartyId author, String region) {}

    final Head head;
    final Map<ItemReference, String> adoptedEpcs = new HashMap<>();
    final List<GoodsSelection.Range> items = new ArrayList<>();
    final Set<String> units = new LinkedHashSet<>();
    /** By class; 0 stands for all of it. */
    final Map<String, Long> quantities = new TreeMap<>();
    /** Further fields of the event. */
    final JsonObjectBuilder fields = JsonFactory.object();

    Optional<GoodsSelection.Range> parentItem = Optional.empty();
    /** A serial is the code on the label, so it is shown only to those who had the goods. */
    boolean showsSerials;

    RecordedEntryEvent(Head head) {
        this.head = head;
    }

    private static Map.Entry<String, Words> object(String act, String action, String step, String disposition) {
        return Map.entry(act, new Words("ObjectEvent", action, step, disposition));
    }

    boolean isEvent() {
        return WORDS.containsKey(head.act());
    }

    int listedItems() {
        long count = items.stream().mapToLong(RecordedEntryEvent::count).sum();
        return showsSerials && count <= LISTED_ITEMS_MAX ? (int) count : 0;
    }

    static long count(GoodsSelection.Range range) {
        return range.span().count();
    }

    /** The items whose codes it would show. */
    Stream<GoodsSelection.Range> serials() {
        return Stream.concat(
                listedItems() > 0 ? items.stream() : Stream.empty(), parentItem.filter(item -> showsSerials).stream());
    }

    /**
     * Call it once, outside transactions.
     *
     * @param revealed the batches whose codes the reader may have
     */
    ValidatedEpcisEvent event(CodeLookup codeLookup, Map<BatchRef, RevealedCodes> revealed) {
        showsSerials &= serials().allMatch(range -> revealed.containsKey(range.ref()));
        Words words = Objects.requireNonNull(WORDS.get(head.act()));
        Instant at = Instant.ofEpochMilli(head.at());
        JsonObjectBuilder event = JsonFactory.object()
                .add(
                        "@context",
                        JsonFactory.array()
                                .add(ExtensionNamespaces.CONTEXT)
                                .add(JsonFactory.object().add("jitrace", EpcisEvent.NAMESPACE)))
                .add("type", words.type())
                .add("eventTime", at.toString())
                .add(
                        "eventTimeZoneOffset",
                        TimeZones.of(head.region())
                                .getRules()
                                .getOffset(at)
                                .getId()
                                .replace("Z", "+00:00"))
                .add("action", words.action())
                .add("bizStep", words.step());
        if (!words.disposition().isEmpty()) {
            event.add("disposition", words.disposition());
        }
        if (!head.region().isEmpty()) {
            event.add("readPoint", JsonFactory.object().add("id", EpcisEvent.REGION_URN + head.region()));
        }
        addGoods(event, words.type().equals("ObjectEvent"), codeLookup, revealed);
        event.addAll(fields).add("jitrace:entry", head.leaf());
        if (!head.author().isEmpty()) {
            event.add("jitrace:author", EpcisEvent.PARTY_URN + head.author());
        }
        JsonObject json = event.build();
        return ValidatedEpcisEvent.of(json.toString(), new EpcisEvent(json));
    }

    private void addGoods(
            JsonObjectBuilder event, boolean objects, CodeLookup codeLookup, Map<BatchRef, RevealedCodes> revealed) {
        List<String> epcs = new ArrayList<>(units);
        boolean listed = listedItems() > 0;
        for (GoodsSelection.Range range : items) {
            if (listed) {
                IntStream.rangeClosed(range.first(), range.last())
                        .forEach(index -> epcs.add(epc(revealed, range.ref(), index)));
            } else {
                event.add("jitrace:countedEntry", head.leaf());
                quantities.merge(
                        codeLookup
                                .findBatch(range.ref())
                                .map(RecordedEntryEvent::product)
                                .orElse("urn:jitrace:batch:" + range.ref()),
                        count(range),
                        Long::sum);
            }
        }
        parentItem.ifPresent(item -> event.add("parentID", epc(revealed, item.ref(), item.first())));
        event.add(objects ? "epcList" : "childEPCs", JsonFactory.array(epcs));
        if (!quantities.isEmpty()) {
            event.add(
                    objects ? "quantityList" : "childQuantityList",
                    JsonFactory.array(quantities.entrySet().stream()
                            .map(one -> {
                                JsonObjectBuilder element = JsonFactory.object().add("epcClass", one.getKey());
                                return (one.getValue() == 0 ? element : element.add("quantity", one.getValue()))
                                        .build();
                            })
                            .toList()));
        }
    }

    private String epc(Map<BatchRef, RevealedCodes> revealed, BatchRef ref, int index) {
        return Optional.ofNullable(revealed.get(ref))
                .filter(codes -> showsSerials)
                .map(codes -> codes.isAdopted()
                        ? adoptedEpcs.get(new ItemReference(ref.value(), index))
                        : product(codes.batch()) + "/21/" + codes.code(index).value())
                .orElse(EpcisEvent.ITEM_URN + ref + ":" + index);
    }

    private static String product(IssuedBatch batch) {
        return Epc.HOST + "/01/" + batch.gtin().value();
    }
}
