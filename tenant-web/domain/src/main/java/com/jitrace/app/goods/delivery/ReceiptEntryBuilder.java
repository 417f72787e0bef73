package com.jitrace.app.goods.delivery;

import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.movement.MovementRules;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.recording.EventRecorder;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.goods.selection.SelectionResolver;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.ObserveStatement;
import com.jitrace.chain.entry.ReceiveStatement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The entries of a counted delivery: the receipt, and observations of surplus and damaged pieces. */
@ApplicationScoped
class ReceiptEntryBuilder {
    private static final String SURPLUS = "surplus";
    private static final String DAMAGED = "damaged";

    /** The goods for the entries, by brand. */
    record Counted(
            List<SelectionBrandShare> arriving, List<SelectionBrandShare> surplus, List<SelectionBrandShare> damaged) {}

    private final SelectionResolver resolver;
    private final PieceByBrandGrouper pieceByBrandGrouper;
    private final MovementRules rules;
    private final EventRecorder eventRecorder;

    @Inject
    ReceiptEntryBuilder(
            SelectionResolver resolver,
            PieceByBrandGrouper pieceByBrandGrouper,
            MovementRules rules,
            EventRecorder eventRecorder) {
        this.resolver = resolver;
        this.pieceByBrandGrouper = pieceByBrandGrouper;
        this.rules = rules;
        this.eventRecorder = eventRecorder;
    }

    Counted goods(OrganisationId self, DeliveryReceiptPlan arrival, ItemSet surplus, ItemSet damaged) {
        return new Counted(
                arriving(self, arrival), pieceByBrandGrouper.of(self, surplus), pieceByBrandGrouper.of(self, damaged));
    }

    private List<SelectionBrandShare> arriving(OrganisationId self, DeliveryReceiptPlan arrival) {
        List<SelectionBrandShare> arriving = new ArrayList<>(pieceByBrandGrouper.of(self, arrival.loose()));
        arrival.units()
                .forEach(unit -> arriving.addAll(
                        resolver.resolve(self, new GoodsSelection.OfUnit(unit)).shares()));
        return arriving;
    }

    /** The rules are asked about the receipt only: an observation moves nothing. */
    List<MovementRefusal> refusals(OrganisationId self, Counted goods, Optional<PlaceInput> where) {
        return goods.arriving().isEmpty()
                ? List.of()
                : rules.firstRefusals(
                        self,
                        Movement.of(
                                Movement.Procedure.COUNTED_RECEIPT, AuthorisableAct.RECEIVE, where, goods.arriving()));
    }

    RecordingResult receive(SignedInUser who, Optional<PlaceInput> where, Counted goods) {
        return eventRecorder.write(
                who,
                eventRecorder.now(AuthorisableAct.RECEIVE, where),
                goods.arriving(),
                (share, details) -> List.of(new ReceiveStatement(share.goods(), details)));
    }

    /** Returns the rows of the outbox. */
    List<Long> observeSurplus(SignedInUser who, Optional<PlaceInput> where, Counted goods) {
        return observe(who, where, goods.surplus(), SURPLUS);
    }

    /** Marks the pieces as far as the authorisation allows it, and returns the rows of the outbox. */
    List<Long> observeDamage(SignedInUser who, Optional<PlaceInput> where, Counted goods) {
        List<SelectionBrandShare> marked = goods.damaged().stream()
                .filter(share -> pieceByBrandGrouper.mayRecord(share, AuthorisableAct.OBSERVE, where))
                .toList();
        return observe(who, where, marked, DAMAGED);
    }

    private List<Long> observe(
            SignedInUser who, Optional<PlaceInput> where, List<SelectionBrandShare> goods, String kind) {
        RecordingResult observed = eventRecorder.write(
                who,
                eventRecorder.now(AuthorisableAct.OBSERVE, where),
                goods,
                (share, details) -> List.of(new ObserveStatement(share.goods(), kind, details)));
        return observed instanceof RecordingResult.Waiting waiting ? waiting.outboxIds() : List.of();
    }
}
