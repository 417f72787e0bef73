package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.lot.LotForm;
import com.jitrace.app.goods.movement.step.LabelLotDateReader;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.importing.ImportRowChange;
import com.jitrace.app.table.FieldFault;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The days of the lots of one part number, before and after what a sheet or a single record says about them. */
final class SupplierLotDayPlan {
    /**
     * What one row says about the days of its maker's lot.
     *
     * @param line 0 for a single record
     */
    record Statement(int line, PartyId maker, String lot, LotDates days) {}

    /** Capitals do not matter in a lot's number. */
    private static final Comparator<Statement> BY_LOT =
            Comparator.comparing(Statement::maker).thenComparing(Statement::lot, String.CASE_INSENSITIVE_ORDER);

    private final ProductId product;
    private final Map<Statement, LotDates> stored = new TreeMap<>(BY_LOT);
    private final Map<Statement, LotDates> stated = new TreeMap<>(BY_LOT);

    SupplierLotDayPlan(ProductId product) {
        this.product = product;
    }

    /**
     * Notes the days of a row, unless they contradict those of its lot.
     *
     * @param known the stored days of its lot
     * @param areBinding whether the row may only add to these
     */
    Optional<FieldFault> add(Statement row, LotDates known, boolean areBinding) {
        stored.put(row, known);
        LotDates earlier = stated.getOrDefault(row, LotDates.NONE);
        LotDates binding = areBinding ? known.or(earlier) : earlier;
        Optional<FieldFault> contradiction = LabelLotDateReader.contradiction(row.lot(), binding, row.days())
                .map(refusal -> FieldFault.of(
                                LotForm.EXPIRES,
                                "sheet.other-day",
                                refusal.arguments().toArray())
                        .inLine(row.line()));
        if (contradiction.isEmpty()) {
            stated.put(row, binding.or(row.days()));
        }
        return contradiction;
    }

    ProductId product() {
        return product;
    }

    /** An empty cell keeps the stored day. */
    LotDates after(Statement row) {
        return stated.getOrDefault(row, LotDates.NONE).or(before(row));
    }

    private LotDates before(Statement row) {
        return stored.getOrDefault(row, LotDates.NONE);
    }

    /** Adds the days that change for the row's lot. */
    ImportRowChange describe(ImportRowChange subject, Statement row) {
        return subject.withAll(before(row).texts(), after(row).texts());
    }

    /** The new days of those of these rows' lots that change, by maker and lot. */
    Map<PartyId, Map<String, LotDates>> changes(List<Statement> rows) {
        Map<PartyId, Map<String, LotDates>> changes = new TreeMap<>();
        rows.stream()
                .filter(row -> !after(row).equals(before(row)))
                .forEach(row -> changes.computeIfAbsent(
                                row.maker(), maker -> new TreeMap<>(String.CASE_INSENSITIVE_ORDER))
                        .put(row.lot(), after(row)));
        return changes;
    }
}
