package com.jitrace.app.exchange.epcis.history;

import com.jitrace.app.exchange.epcis.format.Epc;
import com.jitrace.app.exchange.epcis.format.EpcisEvent;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.despatch.DespatchRepository;
import com.jitrace.app.goods.lot.ProductionLot;
import com.jitrace.app.goods.movement.command.DespatchAdvice;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.goods.serial.PrintedSerial;
import com.jitrace.app.goods.unit.UnitNumber;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.sync.readmodel.BatchLotAndProductQueries;
import com.jitrace.app.sync.readmodel.CountedPartsMovement;
import com.jitrace.app.sync.readmodel.EntryContentQueries;
import com.jitrace.app.sync.readmodel.EntryContentQueries.RecallChange;
import com.jitrace.app.sync.readmodel.ItemEventRepository;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.PartOriginQueries;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObjectBuilder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads entries from an organisation's read model, in the open database. */
@Dependent
class RecordedEntryReader {
    private final DespatchRepository despatchRepository;
    private final ItemEventRepository itemEventRepository;
    private final EntryContentQueries entryContentQueries;
    private final BatchLotAndProductQueries batchLotAndProductQueries;
    private final PartOriginQueries partOriginQueries;
    private final EpcisGs1IdentifierQueries epcisGs1IdentifierQueries;

    @Inject
    RecordedEntryReader(
            DespatchRepository despatchRepository,
            ItemEventRepository itemEventRepository,
            EntryContentQueries entryContentQueries,
            BatchLotAndProductQueries batchLotAndProductQueries,
            PartOriginQueries partOriginQueries,
            EpcisGs1IdentifierQueries epcisGs1IdentifierQueries) {
        this.despatchRepository = despatchRepository;
        this.itemEventRepository = itemEventRepository;
        this.entryContentQueries = entryContentQueries;
        this.batchLotAndProductQueries = batchLotAndProductQueries;
        this.partOriginQueries = partOriginQueries;
        this.epcisGs1IdentifierQueries = epcisGs1IdentifierQueries;
    }

    /**
     * @param own the organisation's parties
     * @param captured the names of entries that have their events already
     */
    List<RecordedEntryEvent> read(long leaf, Set<PartyId> own, Set<String> captured) {
        List<ItemJourneyStep> steps =
                itemEventRepository.after(new ItemJourneyStep.Id(leaf, -1), entryContentQueries.countSteps(leaf));
        // a partial lift ends the whole flag, and sets a new one for the rest
        Stream<Optional<RecordedEntryEvent>> found = steps.isEmpty()
                ? Stream.concat(Stream.of(ofStock(leaf, own)), ofRecalls(leaf))
                : Stream.of(ofItems(steps, own, captured));
        return found.flatMap(Optional::stream)
                .filter(RecordedEntryEvent::isEvent)
                .toList();
    }

    private Optional<RecordedEntryEvent> ofItems(List<ItemJourneyStep> steps, Set<PartyId> own, Set<String> captured) {
        ItemJourneyStep first = steps.getFirst();
        Set<BatchRef> refs = steps.stream().map(ItemJourneyStep::ref).collect(Collectors.toSet());
        long ownBatches = batchLotAndProductQueries.countOwn(refs);
        boolean takesPart =
                Stream.of(first.author(), first.toParty(), first.sender()).anyMatch(own::contains);
        if (captured.contains(first.entry()) || (ownBatches == 0 && !takesPart)) {
            return Optional.empty();
        }
        RecordedEntryEvent entry = new RecordedEntryEvent(new RecordedEntryEvent.Head(
                first.leafIndex(), first.act(), first.happenedAt(), first.author(), first.region()));
        // the chain takes an observation or a return also from a party that never held the items
        entry.showsSerials = ownBatches == refs.size()
                || (takesPart
                        && (!Set.of("observe", "return", "correct").contains(first.act())
                                || steps.stream()
                                        .allMatch(step ->
                                                own.contains(step.prior().custodian()))));
        if (first.act().endsWith("assemble")) {
            entry.showsSerials =
                    takesPart || (entry.showsSerials && entryContentQueries.joinsOnlyOwnBatches(first.leafIndex()));
            return withParts(entry);
        }
        steps.stream()
                .filter(step -> step.viaUnit().isEmpty())
                .forEach(step -> entry.items.add(new GoodsSelection.Range(step.ref(), step.first(), step.last())));
        steps.stream()
                .map(ItemJourneyStep::viaUnit)
                .filter(id -> !id.isEmpty())
                .distinct()
                .forEach(id -> entry.units.add(unit(id)));
        switch (first.act()) {
            case "pack", "unpack" -> entry.fields.add("parentID", unit(first.packedIn()));
            case "ship" -> {
                addParties(entry, first.sender(), first.toParty(), own);
                addNumbers(entry, first.entry());
            }
            case "release", "commission" -> addLot(entry);
            default -> {
                // the goods say all
            }
        }
        return Optional.of(entry);
    }

    private Optional<RecordedEntryEvent> withParts(RecordedEntryEvent entry) {
        long leaf = entry.head.leaf();
        for (EntryContentQueries.Parts parts : entryContentQueries.parts(leaf)) {
            entry.parentItem =
                    Optional.of(new GoodsSelection.Range(parts.parentRef(), parts.parentIndex(), parts.parentIndex()));
            entry.items.add(new GoodsSelection.Range(parts.partRef(), parts.partFirst(), parts.partLast()));
        }
        for (CountedPartsMovement counted : entryContentQueries.stockEvents(leaf)) {
            CountedPartsMovement.Flow flow = counted.flow();
            String[] item = (flow.to().contains("/") ? flow.to() : flow.from()).split("/", -1);
            entry.parentItem = Optional.of(new GoodsSelection.Range(
                    new BatchRef(item[0]), Integer.parseInt(item[1]), Integer.parseInt(item[1])));
            entry.quantities.put(lot(counted.lot()), flow.qty());
        }
        return entry.parentItem.map(parent -> entry);
    }

    private Optional<RecordedEntryEvent> ofStock(long leaf, Set<PartyId> own) {
        return entryContentQueries.stockEvents(leaf).stream().findFirst().flatMap(counted -> {
            CountedPartsMovement.Flow flow = counted.flow();
            boolean built = !counted.act().equals("stock");
            RecordedEntryEvent entry = new RecordedEntryEvent(new RecordedEntryEvent.Head(
                    leaf, built ? counted.act() : act(flow), counted.blockTime(), counted.author(), counted.region()));
            entry.quantities.put(lot(counted.lot()), flow.qty());
            if (entry.head.act().equals("ship")) {
                addParties(entry, new PartyId(flow.from()), new PartyId(flow.to()), own);
            }
            return built ? withParts(entry) : Optional.of(entry);
        });
    }

    private static String act(CountedPartsMovement.Flow flow) {
        if (flow.from().isEmpty()) {
            return "commission";
        }
        return flow.to().isEmpty() ? "stock-out" : "ship";
    }

    private Stream<Optional<RecordedEntryEvent>> ofRecalls(long leaf) {
        List<RecallChange> lifted = entryContentQueries.recallsLifted(leaf);
        long afterLift =
                lifted.stream().mapToLong(lift -> lift.changedAt() + 1).max().orElse(0);
        return Stream.of(
                ofRecall(leaf, "lift", lifted, 0),
                ofRecall(leaf, "recall", entryContentQueries.recallsSet(leaf), afterLift));
    }

    private Optional<RecordedEntryEvent> ofRecall(long leaf, String act, List<RecallChange> all, long notBefore) {
        if (all.isEmpty()) {
            return Optional.empty();
        }
        long at = Math.max(all.getFirst().changedAt(), notBefore);
        RecordedEntryEvent entry = new RecordedEntryEvent(new RecordedEntryEvent.Head(leaf, act, at, PartyId.NONE, ""));
        entry.fields.add(
                "persistentDisposition",
                JsonFactory.object()
                        .add(
                                act.equals("lift") ? "unset" : "set",
                                JsonFactory.array().add("recalled")));
        long batchCount =
                batchLotAndProductQueries.sizeOf(new BatchRef(all.getFirst().target()));
        entry.showsSerials = batchCount > 0;
        for (RecallChange one : all) {
            String id = one.target();
            switch (one.scope()) {
                case "items" ->
                    entry.items.add(new GoodsSelection.Range(new BatchRef(id), one.firstIndex(), one.lastIndex()));
                case "unit" -> entry.units.add(unit(id));
                case "lot" -> entry.quantities.put(lot(id), 0L);
                case "product" -> entry.quantities.put(product(new ProductId(id)), 0L);
                default -> {
                    if (batchCount > 0) {
                        entry.items.add(new GoodsSelection.Range(new BatchRef(id), 0, (int) batchCount - 1));
                    } else {
                        entry.quantities.put("urn:jitrace:batch:" + id, 0L);
                    }
                }
            }
        }
        return Optional.of(entry);
    }

    /** Only when all its items are in one lot. */
    private void addLot(RecordedEntryEvent entry) {
        List<String> lots = entry.items.stream()
                .flatMap(some -> partOriginQueries.lotsOf(some.ref(), some.first(), some.last()).stream())
                .distinct()
                .limit(2)
                .toList();
        Optional<ProductionLot> sole =
                lots.size() == 1 ? epcisGs1IdentifierQueries.findLot(lots.getFirst()) : Optional.empty();
        sole.ifPresent(lot -> {
            JsonObjectBuilder ilmd = JsonFactory.object().add("cbvmda:lotNumber", lot.label());
            lot.days().expires().ifPresent(day -> ilmd.add("cbvmda:itemExpirationDate", day.toString()));
            entry.fields.add("ilmd", ilmd);
        });
    }

    private void addNumbers(RecordedEntryEvent entry, String name) {
        despatchRepository
                .adviceOf(name)
                .filter(DespatchAdvice::hasNumber)
                .ifPresent(advice -> entry.fields.add(
                        "bizTransactionList",
                        JsonFactory.array(Stream.of(
                                        Map.entry("po", advice.order()), Map.entry("desadv", advice.despatch()))
                                .filter(one -> !one.getValue().isEmpty())
                                .map(one -> JsonFactory.object()
                                        .add("type", one.getKey())
                                        .add(
                                                "bizTransaction",
                                                one.getValue().matches("(urn|https?):[^\\s<>\"]+")
                                                        ? one.getValue()
                                                        : "urn:jitrace:number:" + escaped(one.getValue()))
                                        .build())
                                .toList())));
    }

    private void addParties(RecordedEntryEvent entry, PartyId from, PartyId to, Set<PartyId> own) {
        entry.fields
                .add("sourceList", party("source", from, own))
                .add("destinationList", party("destination", to, own));
    }

    /** The location is named only where the party has exactly one site, because a shipment goes to a party and not to a site. */
    private JsonArrayBuilder party(String member, PartyId party, Set<PartyId> own) {
        JsonArrayBuilder list = JsonFactory.array()
                .add(JsonFactory.object().add("type", "possessing_party").add(member, EpcisEvent.PARTY_URN + party));
        List<String> glns = epcisGs1IdentifierQueries.firstTwoGlns(own.contains(party) ? PartyId.NONE : party);
        return glns.size() == 1 && !glns.getFirst().isEmpty()
                ? list.add(
                        JsonFactory.object().add("type", "location").add(member, Epc.HOST + "/414/" + glns.getFirst()))
                : list;
    }

    private String unit(String id) {
        return epcisGs1IdentifierQueries
                .unitNumber(id)
                .filter(number -> !UnitNumber.isOwn(number))
                .map(number -> ScannedLabelText.printed(number)
                        .filter(PrintedSerial::hasGtin)
                        .map(serial -> serial.uri(Epc.HOST))
                        .orElse(Epc.HOST + "/00/" + number))
                .orElse("urn:jitrace:unit:" + id);
    }

    private String product(ProductId id) {
        return epcisGs1IdentifierQueries
                .gtinOf(id)
                .map(gtin -> Epc.HOST + "/01/" + gtin)
                .orElse("urn:jitrace:product:" + id);
    }

    private String lot(String id) {
        return epcisGs1IdentifierQueries
                .lotName(id)
                .map(lot -> Epc.HOST + "/01/" + lot.gtin() + "/10/" + escaped(lot.label()))
                .orElse("urn:jitrace:lot:" + id);
    }

    private static String escaped(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }
}
