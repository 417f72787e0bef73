package com.jitrace.app.goods.printing;

import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.ReleaseGoodsCommand;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Releases the good labels of a print order with the lot that they show. The wasted ones leave gaps, so no plain range names them. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class PrintedItemReleaseService {
    private final PrintOrderAccess printOrderAccess;
    private final CodeStateSorter codeStateSorter;
    private final MovementService movementService;

    @Inject
    PrintedItemReleaseService(
            PrintOrderAccess printOrderAccess, CodeStateSorter codeStateSorter, MovementService movementService) {
        this.printOrderAccess = printOrderAccess;
        this.codeStateSorter = codeStateSorter;
        this.movementService = movementService;
    }

    /**
     * Leaves out those that are released already, so it can be repeated. Empty when the brand or its contract manufacturer has no such order.
     *
     * @param first counted from 0; the range may reach beyond the order
     */
    public Optional<RecordingResult> release(String id, int first, int last, Optional<PlaceInput> where) {
        return printOrderAccess.find(id).map(order -> {
            if (order.report().isEmpty()) {
                return refused("print.report-first");
            }
            int end = Math.min(last, order.span().last());
            if (first < 0 || end < first) {
                return refused("capture.range");
            }
            return printOrderAccess
                    .at(order.brand(), () -> codeStateSorter.untouched(order))
                    .map(unused -> release(
                            order, unused.without(order.wasted()).and(ItemSet.of(order.ref(), first, end)), where))
                    .orElseGet(() -> refused("print.busy"));
        });
    }

    /** Counts what was recorded before a later portion was refused; the next call then says why. */
    private RecordingResult release(PrintOrder order, ItemSet good, Optional<PlaceInput> where) {
        RecordingResult outcome = refused("print.all-released");
        List<Long> submissions = new ArrayList<>();
        int items = 0;
        for (GoodsSelection portion : ItemRanges.portions(good)) {
            RecordingResult recorded = movementService.record(
                    new ReleaseGoodsCommand(portion, Optional.of(order.lot()).filter(lot -> !lot.isEmpty()), where));
            if (!(recorded instanceof RecordingResult.Waiting waiting)) {
                return submissions.isEmpty() ? recorded : outcome;
            }
            submissions.addAll(waiting.outboxIds());
            items += waiting.items();
            outcome = new RecordingResult.Waiting(submissions, items).with(waiting.findings());
        }
        return outcome;
    }

    private static RecordingResult refused(String key) {
        return new RecordingResult.NotRecorded(List.of(new MovementRefusal("", key)));
    }
}
