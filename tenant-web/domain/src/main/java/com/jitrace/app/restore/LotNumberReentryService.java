package com.jitrace.app.restore;

import com.jitrace.app.goods.expected.ItemListJoiner;
import com.jitrace.app.goods.lot.LotForm;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.lot.LotService;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.NameLotCommand;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.release.UnnamedLotQueries;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Gives all items of a lot that a restore has lost their lot number and expiry again. */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class LotNumberReentryService {
    /** @param expires as it was typed, or "" */
    public record Form(String label, String expires, boolean neverExpires) {}

    private final UnitOfWork unitOfWork;
    private final LotRepository lotRepository;
    private final LotService lotService;
    private final MovementService movementService;
    private final UnnamedLotQueries unnamedLotQueries;

    @Inject
    LotNumberReentryService(
            UnitOfWork unitOfWork,
            LotRepository lotRepository,
            LotService lotService,
            MovementService movementService,
            UnnamedLotQueries unnamedLotQueries) {
        this.unitOfWork = unitOfWork;
        this.lotRepository = lotRepository;
        this.lotService = lotService;
        this.movementService = movementService;
        this.unnamedLotQueries = unnamedLotQueries;
    }

    /** Returns the faults. The expiry is stored first, so a failure leaves no item without it, and the call can be repeated for the rest. */
    public List<FieldFault> name(String lostLotId, Form form) {
        List<UnnamedLotQueries.Range> ranges =
                unitOfWork.inTransaction(() -> unnamedLotQueries.rangesToName(lostLotId));
        if (ranges.isEmpty()) {
            return List.of(FieldFault.of("", "restore.lot-done"));
        }
        ProductId product = ranges.getFirst().productId();
        Optional<FieldFault> fault = expiryFault(product, form);
        if (fault.isPresent()) {
            return List.of(fault.get());
        }
        Map<String, String> days = form.expires().isBlank() ? Map.of() : Map.of(LotForm.EXPIRES, form.expires());
        return switch (lotService.save(new LotForm(product.value(), form.label(), days))) {
            case SaveResult.NotStored refused -> refused.faults();
            case SaveResult.Stored stored -> assign(ranges, form.label());
        };
    }

    /** A forgotten expiry would turn expired items green, and a wrong label must not change the expiry of another lot. */
    private Optional<FieldFault> expiryFault(ProductId product, Form form) {
        Optional<LocalDate> known = unitOfWork.inTransaction(() -> lotRepository
                .find(product, form.label())
                .flatMap(lot -> lot.days().expires()));
        String typed = form.expires().strip();
        if (known.isPresent()) {
            boolean agrees = !form.neverExpires()
                    && (typed.isEmpty() || typed.equals(known.get().toString()));
            return agrees
                    ? Optional.empty()
                    : Optional.of(FieldFault.of(LotForm.EXPIRES, "restore.lot-other-expiry", known.get()));
        }
        return typed.isEmpty() == form.neverExpires()
                ? Optional.empty()
                : Optional.of(FieldFault.of(LotForm.EXPIRES, "restore.lot-expiry"));
    }

    private List<FieldFault> assign(List<UnnamedLotQueries.Range> ranges, String label) {
        for (GoodsSelection portion : portions(ranges)) {
            if (movementService.record(new NameLotCommand(portion, label))
                    instanceof RecordingResult.NotRecorded refused) {
                return refused.refusals().stream()
                        .map(refusal -> FieldFault.worded("", refusal.code(), refusal::sentence))
                        .toList();
            }
        }
        return List.of();
    }

    /** A lot can have more items and batches than one record may name. */
    private static List<GoodsSelection> portions(List<UnnamedLotQueries.Range> ranges) {
        ItemSet all = ItemSet.of(ranges.stream()
                .map(range -> new ItemNumberRange(range.ref(), range.firstIndex(), range.lastIndex()))
                .toList());
        return all.items().stream()
                .flatMap(batch -> ItemListJoiner.portions(List.of(batch)).stream())
                .<GoodsSelection>map(portion ->
                        new GoodsSelection.OfRanges(ItemSet.ofItems(portion).stretches().stream()
                                .map(one -> new GoodsSelection.Range(one.ref(), one.first(), one.last()))
                                .toList()))
                .toList();
    }
}
