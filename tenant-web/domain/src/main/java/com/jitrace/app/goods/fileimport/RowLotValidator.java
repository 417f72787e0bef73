package com.jitrace.app.goods.fileimport;

import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.lot.LotForm;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.lot.ProductionLot;
import com.jitrace.app.goods.movement.step.LabelLotDateReader;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Compares the lots that the rows of one file state with the brand's own, and with each other. */
public final class RowLotValidator {
    private record LotName(ProductId product, String label) {}

    private final UnitOfWork unitOfWork;

    private final LotRepository lotRepository;
    private final Map<LotName, LotDates> days = new HashMap<>();
    private final Map<Map.Entry<ProductId, MovementAction.Release>, Optional<FieldFault>> faults = new HashMap<>();

    public RowLotValidator(UnitOfWork unitOfWork, LotRepository lotRepository) {
        this.unitOfWork = unitOfWork;

        this.lotRepository = lotRepository;
    }

    public Optional<FieldFault> add(ProductId product, MovementAction.Release release) {
        return release.lot()
                .flatMap(label -> faults.computeIfAbsent(
                        Map.entry(product, release),
                        first -> unitOfWork.readOnly(() -> add(product, label, release.days()))));
    }

    private Optional<FieldFault> add(ProductId product, String label, LotDates stated) {
        Optional<ProductionLot> stored = lotRepository.find(product, label);
        LotName name = new LotName(product, LotRepository.tidy(label).toLowerCase(Locale.ROOT));
        LotDates known = days.getOrDefault(name, stored.map(ProductionLot::days).orElse(LotDates.NONE));
        days.put(name, known.or(stated));
        return LabelLotDateReader.contradiction(label, known, stated)
                .map(refusal -> FieldFault.worded(
                        stated.expires().isPresent() ? LotForm.EXPIRES : LotForm.BEST_BEFORE,
                        refusal.code(),
                        refusal::sentence))
                .or(() -> stored.isEmpty() ? lotRepository.damagedBySpreadsheet(product, label) : Optional.empty());
    }

    /** Gives the lots the days that they lack. A release does that itself; this is for items that were released before. */
    public void store() {
        days.forEach((name, stated) -> lotRepository
                .find(name.product(), name.label())
                .ifPresent(lot -> lotRepository.addDays(lot.id(), stated)));
    }
}
