package com.jitrace.app.goods.packing;

import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.ReleaseGoodsCommand;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.MovementRefusalReason;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Packs goods at the end of a production line: releases neighbouring items of a batch, packs them into cases of one size, and puts the cases on a
 * pallet.
 */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class CasePackingService {
    /** Most cases in one request, so that the user does not wait too long for the answer. */
    public static final int CASES_MAX = 200;

    /**
     * The order.
     *
     * @param lot as printed on the items, or ""
     * @param each items in a case; the last case may have fewer
     * @param pallet whether the cases are put on a new pallet
     */
    public record Line(GoodsSelection.Range items, String lot, int each, boolean pallet) {
        int cases() {
            return each < 1 ? 0 : (items.last() - items.first()) / each + 1;
        }
    }

    public sealed interface Outcome {}

    /**
     * Recorded.
     *
     * @param pallet the number on the pallet's label, or its id when it has none, or ""
     */
    public record Packed(int items, int cases, String pallet) implements Outcome {}

    /** An obstacle was found, and no case was packed. */
    public record Stopped(List<MovementRefusal> refusals) implements Outcome {}

    private final MovementService movementService;
    private final PackingLineCasePacker packingLineCasePacker;

    @Inject
    CasePackingService(MovementService movementService, PackingLineCasePacker packingLineCasePacker) {
        this.movementService = movementService;
        this.packingLineCasePacker = packingLineCasePacker;
    }

    public Outcome pack(Line line, Optional<PlaceInput> where) {
        if (line.cases() < 1 || line.cases() > CASES_MAX) {
            return new Stopped(List.of(new MovementRefusal("", "cases.size")));
        }
        RecordingResult released = line.lot().isBlank()
                ? movementService.record(new ReleaseGoodsCommand(line.items(), where))
                : movementService.record(new ReleaseGoodsCommand(line.items(), line.lot(), where));
        if (released instanceof RecordingResult.NotRecorded not) {
            if (!isReleased(not)) {
                return new Stopped(not.refusals());
            }
            if (!line.lot().isBlank()) {
                return new Stopped(
                        Stream.concat(not.refusals().stream(), Stream.of(new MovementRefusal("", "cases.lot-too-late")))
                                .toList());
            }
        }
        return packingLineCasePacker.fill(line, where);
    }

    /** Items that are released already are only packed; a lot cannot be recorded for them any more. */
    private static boolean isReleased(RecordingResult.NotRecorded not) {
        return not.refusals().stream()
                .allMatch(refusal -> refusal.blocked()
                        .filter(one -> one.why() == MovementRefusalReason.RELEASED)
                        .isPresent());
    }
}
