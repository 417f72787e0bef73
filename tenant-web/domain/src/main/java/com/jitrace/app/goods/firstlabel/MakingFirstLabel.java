package com.jitrace.app.goods.firstlabel;

import com.jitrace.app.goods.code.OrderingCodes;
import com.jitrace.app.goods.firstlabel.FirstLabel.Next;
import com.jitrace.app.goods.label.LabelFormat;
import com.jitrace.app.goods.movement.RecordingMovements;
import com.jitrace.app.goods.movement.command.ReleaseRange;
import com.jitrace.app.goods.outcome.Recorded;
import com.jitrace.app.goods.printing.OrderingPrints;
import com.jitrace.app.goods.printing.PrintOutcome;
import com.jitrace.app.goods.printing.PrintRequest;
import com.jitrace.app.goods.selection.Selection;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.approval.ApprovingAlone;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Orders, prints and releases the first labels. A step that is not the next one changes nothing, so a repeated request is harmless. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class MakingFirstLabel {
    private static final String NOT_NEXT = "guide.not-next";

    private final UnitOfWork unitOfWork;
    private final ReadingFirstLabel reading;
    private final OrderingCodes codes;
    private final OrderingPrints prints;
    private final ApprovingAlone alone;
    private final RecordingMovements movements;
    private final FirstLabelRepository firstLabelRepository;

    @Inject
    MakingFirstLabel(
            UnitOfWork unitOfWork,
            ReadingFirstLabel reading,
            OrderingCodes codes,
            OrderingPrints prints,
            ApprovingAlone alone,
            RecordingMovements movements,
            FirstLabelRepository firstLabelRepository) {
        this.unitOfWork = unitOfWork;
        this.reading = reading;
        this.codes = codes;
        this.prints = prints;
        this.alone = alone;
        this.movements = movements;
        this.firstLabelRepository = firstLabelRepository;
    }

    /** Returns the faults. */
    public List<FieldFault> orderCodes(int count) {
        FirstLabel now = reading.read();
        if (!now.isReadyFor(Next.CODES)) {
            return List.of(FieldFault.of("", NOT_NEXT));
        }
        if (count < 1 || count > ApprovingAlone.LABELS_MAX) {
            return List.of(FieldFault.of("count", "guide.count-bad", ApprovingAlone.LABELS_MAX));
        }
        return switch (codes.order(now.productId(), count)) {
            case OrderingCodes.NotOrdered not -> List.of(FieldFault.of("count", not.code(), not.argument()));
            case OrderingCodes.Ordered ordered -> {
                unitOfWork.inTransaction(
                        () -> firstLabelRepository.store(new FirstLabelRow(now.productId(), ordered.ref(), "", 0)));
                yield List.of();
            }
        };
    }

    /** Orders a PDF in the standard design, and approves it if this person can do so at once. Returns the faults. */
    public List<FieldFault> orderLabels() {
        FirstLabel now = reading.read();
        if (!now.isReadyFor(Next.LABELS)) {
            return List.of(FieldFault.of("", NOT_NEXT));
        }
        return switch (prints.order(
                new PrintRequest(now.ref(), 0, Optional.empty(), "", LabelFormat.PDF, Optional.empty(), "", "", ""))) {
            case PrintOutcome.Refused<OrderingPrints.Ordered> refused -> refused.faults();
            case PrintOutcome.Unknown<OrderingPrints.Ordered> unknown -> List.of(FieldFault.of("", "print.unknown"));
            case PrintOutcome.Done<OrderingPrints.Ordered>(OrderingPrints.Ordered ordered) -> {
                unitOfWork.inTransaction(() ->
                        firstLabelRepository.store(new FirstLabelRow(now.productId(), now.ref(), ordered.id(), 0)));
                yield alone.isSignInFresh() && alone.labelsLeft() >= now.count() ? approve(ordered) : List.of();
            }
        };
    }

    private List<FieldFault> approve(OrderingPrints.Ordered ordered) {
        return alone
                .approve(ordered.approval(), "")
                .map(not -> FieldFault.of("", not.code(), not.arguments().toArray()))
                .stream()
                .toList();
    }

    /** Empty unless the release is the next step, and the labels are approved. */
    public Optional<Recorded> release() {
        FirstLabel now = reading.read();
        if (!now.isReadyFor(Next.RELEASE)) {
            return Optional.empty();
        }
        Recorded recorded = movements.record(
                new ReleaseRange(new Selection.Range(now.ref(), 0, now.count() - 1), Optional.empty()));
        if (recorded instanceof Recorded.Waiting waiting) {
            unitOfWork.inTransaction(() -> firstLabelRepository.store(new FirstLabelRow(
                    now.productId(),
                    now.ref(),
                    now.printId(),
                    waiting.outboxIds().getFirst())));
        }
        return Optional.of(recorded);
    }
}
