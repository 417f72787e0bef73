package com.jitrace.app.goods.fileimport;

import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.code.ScannedLabelText;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.lot.ProductionLot;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.movement.step.MovementStep;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.ItemRunBuffer;
import com.jitrace.app.sync.readmodel.ItemRunTable;
import com.jitrace.app.sync.readmodel.ItemRunTableRepository;
import com.jitrace.app.table.ColumnHeaderDictionary;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.ImportField;
import com.jitrace.app.table.MappedTable;
import com.jitrace.app.table.MappedTable.FieldRow;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.app.text.LocalisableMessage;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Compares the GTIN and the lot that a row states with the item of its code. */
@Dependent
public class RowGtinAndLotValidator {
    public static final ImportField GTIN = ImportField.of("gtin", ColumnHeaderDictionary.GTIN)
            .firstWith(cell -> !cell.isEmpty())
            .brokenBy(cell -> false);

    private record StatedLot(FieldRow row, IssuedItem item) {
        String lot() {
            return row.text(ReleaseColumns.LOT);
        }
    }

    private final Databases databases;
    private final LotRepository lots;
    private final ItemRunTableRepository itemRunTableRepository;

    @Inject
    RowGtinAndLotValidator(Databases databases, LotRepository lots, ItemRunTableRepository itemRunTableRepository) {
        this.databases = databases;
        this.lots = lots;
        this.itemRunTableRepository = itemRunTableRepository;
    }

    /** A supplied item has its maker's GTIN on its label, and that of its buyer in the records. */
    public static Optional<FieldFault> otherGtin(FieldRow row, IssuedItem item) {
        String stated = row.text(GTIN.id());
        return item.gtin().isContradictedBy(stated)
                        && Gtin.read(ScannedLabelText.of(row.text(MovementColumns.CODE))
                                        .gtin())
                                .map(printed -> printed.isContradictedBy(stated))
                                .orElse(true)
                ? Optional.of(row.fault(GTIN.id(), "movements.fault.OTHER_GTIN", item.gtin())
                        .withCode("OTHER_GTIN"))
                : Optional.empty();
    }

    /** For items that are released already. One without a lot contradicts nothing. */
    void checkLots(ImportFileCheck check, List<MovementStep> steps) {
        MappedTable file = check.file();
        Map<OrganisationId, List<StatedLot>> byBrand = new HashMap<>();
        for (MovementStep step : file.has(ReleaseColumns.LOT) ? steps : List.<MovementStep>of()) {
            FieldRow row = file.row(file.table().row(step.row()));
            if (step.goods() instanceof GoodsSelection.Found found
                    && !(step.action() instanceof MovementAction.Release)
                    && !row.text(ReleaseColumns.LOT).isEmpty()) {
                found.items()
                        .forEach(item -> byBrand.computeIfAbsent(item.brand(), brand -> new ArrayList<>())
                                .add(new StatedLot(row, item)));
            }
        }
        byBrand.forEach((brand, rows) -> checkLots(check, brand, rows));
    }

    /** Under the same headers files also number their deliveries, so a value must be known to be a lot. */
    private void checkLots(ImportFileCheck check, OrganisationId brand, List<StatedLot> rows) {
        Map<IssuedItem, String> labels =
                labels(brand, rows.stream().map(StatedLot::item).toList());
        Map<Boolean, List<StatedLot>> byAgreement = rows.stream()
                .filter(one -> labels.containsKey(one.item()))
                .collect(Collectors.partitioningBy(one -> isSame(one.lot(), labels.getOrDefault(one.item(), ""))));
        boolean someAgree = !byAgreement.getOrDefault(true, List.of()).isEmpty();
        Map<ProductId, Set<String>> lotsByProduct = new HashMap<>();
        Function<ProductId, Set<String>> lotsOf = product -> labelsOf(brand, product).stream()
                .map(RowGtinAndLotValidator::comparable)
                .collect(Collectors.toSet());
        String header = check.file().header(ReleaseColumns.LOT);
        for (StatedLot one : byAgreement.getOrDefault(false, List.of())) {
            if (someAgree
                    || lotsByProduct
                            .computeIfAbsent(one.item().productId(), lotsOf)
                            .contains(comparable(one.lot()))) {
                check.fault(one.row()
                        .fault(ReleaseColumns.LOT, "movements.fault.OTHER_LOT", header)
                        .withCode("OTHER_LOT"));
            } else {
                check.noteOnce(LocalisableMessage.of(
                        "table.no-such-lot", one.row().line(), header, FieldFault.cut(one.lot())));
            }
        }
    }

    private static boolean isSame(String stated, String label) {
        return stated.equals(label) || comparable(stated).equals(comparable(label));
    }

    /** Spreadsheets drop leading zeros. */
    private static String comparable(String label) {
        return LotRepository.tidy(label).replaceFirst("^0+", "").toUpperCase(Locale.ROOT);
    }

    /** Returns the label of each item's lot; an item without a lot is left out. */
    private Map<IssuedItem, String> labels(OrganisationId brand, List<IssuedItem> items) {
        return databases.readOnly(brand, () -> {
            ItemRunBuffer runs = itemRunTableRepository.buffer(ItemRunTable.READ_MODEL);
            Function<IssuedItem, IndexSpan> span = item -> new IndexSpan(item.index(), item.index());
            items.stream()
                    .collect(Collectors.groupingBy(IssuedItem::ref, Collectors.mapping(span, Collectors.toList())))
                    .forEach(runs::preload);
            Map<String, List<IssuedItem>> byLot = items.stream()
                    .collect(Collectors.groupingBy(item -> runs.within(item.ref(), span.apply(item))
                            .getFirst()
                            .state()
                            .lot()));
            Map<IssuedItem, String> labels = new HashMap<>();
            lots.labels(byLot.keySet())
                    .forEach((lot, label) ->
                            byLot.getOrDefault(lot, List.of()).forEach(item -> labels.put(item, label)));
            return labels;
        });
    }

    /** Returns the labels of all lots of a product. */
    private List<String> labelsOf(OrganisationId brand, ProductId product) {
        return databases.readOnly(
                brand, () -> lots.of(product).stream().map(ProductionLot::label).toList());
    }
}
