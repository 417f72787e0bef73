package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.unit.UnitLabelRepository;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.supply.part.PartRepository;
import com.jitrace.app.supply.part.PartsBoxLabel;
import com.jitrace.app.supply.part.StoredPartRecord;
import com.jitrace.app.supply.part.TracingMode;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.PackGoodsStatement;
import com.jitrace.chain.entry.PackingStatement;
import com.jitrace.chain.entry.ShipStatement;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The boxes of a supplier's sheet. The pieces of a row with a quantity are packed into one unit, so that one label stands for all of them at the
 * gate and at the bench. It works in the caller's transaction.
 */
@Dependent
class SupplierSheetBoxes {

    private final UnitLabelRepository unitLabelRepository;
    private final UnitRepository unitRepository;
    private final PartRepository partRepository;

    @Inject
    SupplierSheetBoxes(
            UnitLabelRepository unitLabelRepository, UnitRepository unitRepository, PartRepository partRepository) {
        this.partRepository = partRepository;
        this.unitRepository = unitRepository;
        this.unitLabelRepository = unitLabelRepository;
    }

    /** The id on the chain of a record's box. Nobody can take it first, because the commitment is salted. */
    static String unitOf(StoredPartRecord record) {
        return record.commitment().substring(0, PartsBoxLabel.UNIT_ID_DIGITS);
    }

    /** Those of a sheet's records that get a box, in the order of its rows. Parts that are traced by piece need a label each. */
    List<StoredPartRecord> among(List<StoredPartRecord> records) {
        List<StoredPartRecord> boxes = records.stream()
                .filter(record -> record.last() > record.first())
                .sorted(Comparator.comparingInt(StoredPartRecord::first))
                .toList();
        return boxes.isEmpty() || isTracedByLot(boxes.getFirst().productId()) ? boxes : List.of();
    }

    private boolean isTracedByLot(ProductId product) {
        return partRepository.number(product).orElseThrow().tracing() == TracingMode.LOT;
    }

    /** Numbers the boxes of a sheet in this order, like 7F3KQ-001. */
    void number(List<StoredPartRecord> boxes) {
        unitLabelRepository.keepAll(IntStream.range(0, boxes.size())
                .boxed()
                .collect(Collectors.toMap(
                        at -> unitOf(boxes.get(at)),
                        at -> String.format(
                                Locale.ROOT, "%s-%03d", boxes.get(at).ref(), at + 1))));
    }

    /** Whether the record's box is on its way back to its maker. */
    boolean isSentBack(StoredPartRecord record) {
        return unitRepository
                .find(unitOf(record))
                .filter(box -> box.custody().addressee().equals(record.authorParty()))
                .isPresent();
    }

    /** Packs the record's pieces and puts their box on its way to the gate. Nobody may sign for a supplier, so its customer ships to itself. */
    static List<Statement> delivery(StoredPartRecord record, PartyId brandParty) {
        EventGoods.Loose pieces = new EventGoods.Loose(
                List.of(new BatchItems(record.ref().value(), IndexRanges.of(record.first(), record.last()))));
        return List.of(
                new PackGoodsStatement(unitOf(record), PackingStatement.Contents.of(pieces), EventDetails.none()),
                new ShipStatement(EventGoods.unit(unitOf(record)), brandParty.value(), EventDetails.none()));
    }
}
