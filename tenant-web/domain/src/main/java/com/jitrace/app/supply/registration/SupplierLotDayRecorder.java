package com.jitrace.app.supply.registration;

import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.supply.hold.SupplierLotRepository;
import com.jitrace.app.supply.part.PartMakerQueries;
import com.jitrace.app.table.FieldFault;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** Checks and stores the days that makers give for their lots, in the manufacturer's open database. */
@Dependent
class SupplierLotDayRecorder {
    private final SupplierLotRepository supplierLotRepository;
    private final PartMakerQueries partMakerQueries;

    @Inject
    SupplierLotDayRecorder(SupplierLotRepository supplierLotRepository, PartMakerQueries partMakerQueries) {
        this.supplierLotRepository = supplierLotRepository;
        this.partMakerQueries = partMakerQueries;
    }

    /**
     * Once the manufacturer has parts of a lot, only it can change the lot's days, so that a supplier cannot extend their life. Stores nothing.
     *
     * @param faults gets the contradictions
     */
    SupplierLotDayPlan plan(
            ProductId product,
            boolean byManufacturer,
            List<SupplierLotDayPlan.Statement> rows,
            Consumer<FieldFault> faults) {
        SupplierLotDayPlan plan = new SupplierLotDayPlan(product);
        rows.stream()
                .collect(Collectors.groupingBy(SupplierLotDayPlan.Statement::maker))
                .forEach((maker, own) -> {
                    Map<String, LotDates> stored = supplierLotRepository.find(
                            maker,
                            product,
                            own.stream().map(SupplierLotDayPlan.Statement::lot).collect(Collectors.toSet()));
                    Set<String> delivered =
                            byManufacturer ? Set.of() : partMakerQueries.recordedLots(maker, product, stored.keySet());
                    own.forEach(row -> plan.add(
                                    row, stored.getOrDefault(row.lot(), LotDates.NONE), delivered.contains(row.lot()))
                            .ifPresent(faults));
                });
        return plan;
    }

    /** Repeatable. Returns whether a lot of these rows changes. */
    boolean store(SupplierLotDayPlan plan, List<SupplierLotDayPlan.Statement> rows) {
        Map<PartyId, Map<String, LotDates>> changes = plan.changes(rows);
        changes.forEach((maker, lots) -> supplierLotRepository.store(maker, plan.product(), lots));
        return !changes.isEmpty();
    }
}
