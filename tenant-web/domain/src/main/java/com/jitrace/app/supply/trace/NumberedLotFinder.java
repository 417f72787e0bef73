package com.jitrace.app.supply.trace;

import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.lot.ProductionLot;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.supply.link.SupplyShipmentRepository;
import com.jitrace.app.supply.part.PartRepository;
import com.jitrace.app.supply.part.StoredPartRecord;
import com.jitrace.app.sync.readmodel.CertifiedLot;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.PartQueries;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Answers which lots a number means, in the open database. A lot is identified by its maker, its product and its number, so one number can fit own
 * lots, and the lots in the records of several makers.
 */
@Dependent
class NumberedLotFinder {

    /** Before a number: all lots that have it. */
    static final String ALL = "all:";

    /** Before the name of an item: the lot in its maker's record. */
    private static final String OF_ITEM = "lot:";

    private static final Pattern LOT_OF_ITEM = Pattern.compile(OF_ITEM + "([0-9A-Z]{5})/([0-9]{1,8})");
    private static final Pattern ID = Pattern.compile("[0-9a-f]{32}");

    /**
     * A lot with goods that the organisation may see.
     *
     * @param id on the chain; "" for a lot that only its maker's records name
     * @param maker the party of those records, or "" for an own lot
     * @param counted whether it has pieces without codes
     */
    record Lot(String id, ProductId product, PartyId maker, ItemSet items, boolean counted) {

        /** The text that names this lot alone. */
        String reference() {
            if (!id.isEmpty()) {
                return id;
            }
            ItemNumberRange first = items.stretches().getFirst();
            return OF_ITEM + first.ref() + "/" + first.first();
        }
    }

    private final ReadModelQueries readModelQueries;
    private final LotRepository lotRepository;
    private final SupplyShipmentRepository supplyShipmentRepository;
    private final PartRepository partRepository;
    private final PartQueries partQueries;

    @Inject
    NumberedLotFinder(
            ReadModelQueries readModelQueries,
            LotRepository lotRepository,
            SupplyShipmentRepository supplyShipmentRepository,
            PartRepository partRepository,
            PartQueries partQueries) {
        this.readModelQueries = readModelQueries;
        this.lotRepository = lotRepository;
        this.supplyShipmentRepository = supplyShipmentRepository;
        this.partRepository = partRepository;
        this.partQueries = partQueries;
    }

    /** Whether these lots need a choice. The lots of one maker go together, because one tank or heat feeds several products. */
    static boolean areAmbiguous(List<Lot> lots) {
        return !canBeJoined(lots) || lots.stream().map(Lot::maker).distinct().count() > 1;
    }

    /** Counted pieces have no names, so a trace can follow only one lot of them. */
    static boolean canBeJoined(List<Lot> lots) {
        return lots.size() <= 1 || lots.stream().noneMatch(Lot::counted);
    }

    /** The lots with this number, heat, id or {@linkplain Lot#reference reference}, and the parts with this serial in their makers' records. */
    List<Lot> find(String text) {
        Matcher item = LOT_OF_ITEM.matcher(text);
        if (item.matches()) {
            return ofItem(new BatchRef(item.group(1)), Integer.parseInt(item.group(2)));
        }
        List<Lot> own = own(text);
        List<StoredPartRecord> all = partRepository.numbered(text);
        List<StoredPartRecord> made = supplyShipmentRepository.withoutStandIns(all);
        ItemSet ownItems = own.stream().map(Lot::items).reduce(ItemSet.NONE, ItemSet::or);
        // a distributor knows the maker's lot only from the records of stand-ins
        List<Lot> recorded = recorded(made.isEmpty() && own.isEmpty() ? all : made).stream()
                .filter(lot -> !lot.items().without(ownItems).isEmpty())
                .toList();
        // each query would look through the thousands of records of a lot for changes
        partRepository.detach(all);
        return Stream.concat(own.stream(), recorded.stream()).toList();
    }

    /** Those of the lots that are on the chain. */
    List<Lot> own(String text) {
        List<String> ids = ID.matcher(text).matches()
                ? List.of(text)
                : lotRepository.labelled(text).stream().map(ProductionLot::id).toList();
        return ids.stream()
                .map(id -> new Lot(
                        id,
                        partQueries.lot(id).map(CertifiedLot::productId).orElse(ProductId.NONE),
                        PartyId.NONE,
                        ItemSet.of(partQueries.itemsOf(id).stream()
                                .map(row ->
                                        ItemNumberRange.of(row.ref(), row.run().span()))
                                .toList()),
                        !partQueries.flowsOf(id, 1).isEmpty()))
                .filter(lot -> lot.counted() || !lot.items().isEmpty())
                .toList();
    }

    private List<Lot> ofItem(BatchRef ref, int index) {
        return partRepository.records(ref, index).stream()
                .flatMap(record -> recorded(Stream.concat(
                                        Stream.of(record),
                                        partRepository.numbered(record.lot()).stream()
                                                .filter(other -> lotKey(other).equals(lotKey(record))))
                                .toList())
                        .stream())
                .max(Comparator.comparingInt(lot -> lot.items().count()))
                .stream()
                .toList();
    }

    private static List<String> lotKey(StoredPartRecord record) {
        return List.of(record.authorParty().value(), record.productId().value(), record.lot());
    }

    private List<Lot> recorded(List<StoredPartRecord> records) {
        return records.stream()
                .collect(Collectors.groupingBy(NumberedLotFinder::lotKey, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(some -> new Lot(
                        "",
                        some.getFirst().productId(),
                        some.getFirst().authorParty(),
                        visible(ItemSet.of(some.stream()
                                        .map(record -> new ItemNumberRange(record.ref(), record.first(), record.last()))
                                        .toList())
                                .stretches()),
                        false))
                .filter(lot -> !lot.items().isEmpty())
                .toList();
    }

    /** Those of these items that the organisation may see. */
    ItemSet visible(List<ItemNumberRange> named) {
        return ItemSet.of(named.stream()
                .flatMap(some -> ItemStateRun.within(
                                readModelQueries.runs(some.ref(), some.first(), some.last()), some.first(), some.last())
                        .stream()
                        .filter(run -> !run.state().status().isEmpty())
                        .map(run -> ItemNumberRange.of(some.ref(), run.span())))
                .toList());
    }
}
