package com.jitrace.app.channel.casefacts;

import com.jitrace.app.goods.despatch.DespatchRepository;
import com.jitrace.app.goods.movement.command.DespatchAdvice;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemPackingQueries;
import com.jitrace.app.sync.readmodel.LicenceAndAuthorisationQueries;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Finds the units and shipments of an alert's items, in the caller's transaction on the brand's database. */
@Dependent
class AlertItemShipmentQueries {
    record Stretch(BatchRef ref, int first, int last, List<CheckPlace> places, PartyId holder) {}

    private record Packing(String caseNumber, String palletNumber, CaseItemGroup.Shipment shipment) {
        static final Packing NONE = new Packing("", "", CaseItemGroup.Shipment.NONE);
    }

    private final DespatchRepository despatchRepository;
    private final ItemPackingQueries itemPackingQueries;
    private final Session session;

    @Inject
    AlertItemShipmentQueries(
            DespatchRepository despatchRepository, ItemPackingQueries itemPackingQueries, Session session) {
        this.despatchRepository = despatchRepository;
        this.itemPackingQueries = itemPackingQueries;
        this.session = session;
    }

    /** The names of the brand and its partners, by party. */
    Map<PartyId, String> partyNames() {
        Map<PartyId, String> names = new HashMap<>();
        Sql.of("SELECT party_id, name FROM partner UNION ?", LicenceAndAuthorisationQueries.licensedBrands())
                .list(session, row -> Map.entry(new PartyId(row.getString("party_id")), row.getString("name")))
                .forEach(party -> names.put(party.getKey(), party.getValue()));
        return names;
    }

    /** @param partner whom the lines do not name as their holder, or "" */
    List<CaseItemGroup> of(List<Stretch> stretches, PartyId partner) {
        Map<PartyId, String> names = partyNames();
        List<CaseItemGroup> lines = new ArrayList<>();
        stretches.stream()
                .collect(Collectors.groupingBy(stretch -> List.of(stretch.ref(), stretch.holder())))
                .values()
                .forEach(ofOneHolder -> lines.addAll(ofBatchAndHolder(ofOneHolder, partner, names)));
        lines.sort(
                Comparator.comparingLong((CaseItemGroup line) -> line.shipment().at())
                        .thenComparing(CaseItemGroup::palletNumber)
                        .thenComparing(CaseItemGroup::caseNumber)
                        .thenComparing(line -> line.items().ref())
                        .thenComparingInt(line -> line.items().first()));
        return lines;
    }

    private List<CaseItemGroup> ofBatchAndHolder(List<Stretch> stretches, PartyId partner, Map<PartyId, String> names) {
        BatchRef ref = stretches.getFirst().ref();
        PartyId holder = stretches.getFirst().holder();
        int first = stretches.stream().mapToInt(Stretch::first).min().orElseThrow();
        int last = stretches.stream().mapToInt(Stretch::last).max().orElseThrow();
        ItemRangeMap<List<CheckPlace>> wanted = new ItemRangeMap<>();
        stretches.forEach(
                stretch -> wanted.put(new ItemRangeMap.Range<>(stretch.first(), stretch.last(), stretch.places())));
        ItemRangeMap<Packing> packings = packings(ref, first, last, holder, names);
        String holderName = holder.equals(partner) ? "" : names.getOrDefault(holder, "");
        List<CaseItemGroup> lines = new ArrayList<>();
        for (ItemRangeMap.Range<List<CheckPlace>> stretch : wanted.within(first, last)) {
            for (ItemRangeMap.Range<Packing> part : packings.within(stretch.first(), stretch.last())) {
                Packing packing = part.value();
                append(
                        lines,
                        new CaseItemGroup(
                                new ItemNumberRange(ref, part.first(), part.last()),
                                packing.caseNumber(),
                                packing.palletNumber(),
                                packing.shipment(),
                                stretch.value(),
                                holderName));
            }
        }
        return lines;
    }

    private static void append(List<CaseItemGroup> lines, CaseItemGroup line) {
        ItemNumberRange items = line.items();
        if (!lines.isEmpty()
                && lines.getLast().items().last() + 1 == items.first()
                && lines.getLast().withItems(items).equals(line)) {
            lines.add(line.withItems(
                    new ItemNumberRange(items.ref(), lines.removeLast().items().first(), items.last())));
        } else {
            lines.add(line);
        }
    }

    /** The units of the last shipment to the holder, because cases are often opened later; without a shipment, the present ones. */
    private ItemRangeMap<Packing> packings(
            BatchRef ref, int first, int last, PartyId holder, Map<PartyId, String> names) {
        ItemRangeMap<Packing> packings = new ItemRangeMap<>();
        packings.put(new ItemRangeMap.Range<>(first, last, Packing.NONE));
        presentPackings(ref, first, last).forEach(packings::put);
        Map<String, Optional<DespatchAdvice>> numbers = new HashMap<>();
        Sql.of(
                        "SELECT e.first_index, e.last_index, COALESCE(c.sscc, e.prior_unit) AS case_number, IF(e.via_unit = e.prior_unit, '', COALESCE(p.sscc, e.via_unit)) AS pallet_number,"
                                + " e.shipped_at, e.author, e.entry FROM (?) e LEFT JOIN unit_label c ON c.unit_id = e.prior_unit"
                                + " LEFT JOIN unit_label p ON p.unit_id = e.via_unit ORDER BY e.leaf_index",
                        ItemPackingQueries.shipmentsTo(holder, ref, first, last))
                .list(session, row -> {
                    Optional<DespatchAdvice> advice =
                            numbers.computeIfAbsent(row.getString("entry"), despatchRepository::adviceOf);
                    return packing(
                            row,
                            new CaseItemGroup.Shipment(
                                    row.getLong("shipped_at"),
                                    names.getOrDefault(new PartyId(row.getString("author")), ""),
                                    advice.map(DespatchAdvice::order).orElse(""),
                                    advice.map(DespatchAdvice::despatch).orElse("")));
                })
                .forEach(packings::put);
        return packings;
    }

    private List<ItemRangeMap.Range<Packing>> presentPackings(BatchRef ref, int first, int last) {
        Map<String, Packing> byUnit = new HashMap<>();
        Sql.of(
                        "SELECT u.id, COALESCE(c.sscc, u.id) AS case_number, COALESCE(p.sscc, u.inside) AS pallet_number FROM (?) u"
                                + " LEFT JOIN unit_label c ON c.unit_id = u.id LEFT JOIN unit_label p ON p.unit_id = u.inside",
                        ItemPackingQueries.presentUnits(ref, first, last))
                .list(
                        session,
                        row -> Map.entry(
                                row.getString("id"),
                                new Packing(
                                        row.getString("case_number"),
                                        row.getString("pallet_number"),
                                        CaseItemGroup.Shipment.NONE)))
                .forEach(unit -> byUnit.put(unit.getKey(), unit.getValue()));
        return itemPackingQueries.packedRuns(ref, first, last).stream()
                .map(run -> new ItemRangeMap.Range<>(
                        run.first(), run.last(), byUnit.getOrDefault(run.state().unit(), Packing.NONE)))
                .toList();
    }

    private static ItemRangeMap.Range<Packing> packing(ResultSet row, CaseItemGroup.Shipment shipment)
            throws SQLException {
        return new ItemRangeMap.Range<>(
                row.getInt("first_index"),
                row.getInt("last_index"),
                new Packing(row.getString("case_number"), row.getString("pallet_number"), shipment));
    }
}
