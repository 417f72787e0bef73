package com.jitrace.app.goods.delivery;

import com.jitrace.app.goods.movement.MovementRules;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Closes reports of missing and damaged pieces: each side sees where the pieces are and gets the decisions that are open to it. A decision becomes
 * an entry when the record must change, and a request to the other side when only that side can act.
 */
@ApplicationScoped
public class DiscrepancySettlementService {
    public static final int REPORTS_MAX = 400;

    /** Key of the text for an unknown report. */
    public static final String UNKNOWN = "delivery.unknown-report";

    public sealed interface Settlement permits Settled, NotSettled {}

    /**
     * Decided.
     *
     * @param outboxIds rows in the organisation's outbox; none when the other side was asked, or the record does not change
     * @param done the decision carried out; {@link DeliveryDiscrepancyDecision#ASK_BACK} also when it was too late to correct a shipment
     */
    public record Settled(List<Long> outboxIds, DeliveryDiscrepancyDecision done, int items) implements Settlement {
        public Settled {
            outboxIds = List.copyOf(outboxIds);
        }
    }

    /** Nothing was decided. */
    public record NotSettled(MovementRefusal refusal) implements Settlement {
        public NotSettled(String code) {
            this(new MovementRefusal("", code));
        }

        public String code() {
            return refusal.code();
        }
    }

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final DamagedOrMissingPieceTracker damagedOrMissingPieceTracker;
    private final DiscrepancySettlementPlanner discrepancySettlementPlanner;
    private final MovementRules rules;
    private final EventPublisher eventPublisher;
    private final DeliveryReportRepository deliveryReportRepository;

    @Inject
    DiscrepancySettlementService(
            UnitOfWork unitOfWork,
            Databases databases,
            DamagedOrMissingPieceTracker damagedOrMissingPieceTracker,
            DiscrepancySettlementPlanner discrepancySettlementPlanner,
            MovementRules rules,
            EventPublisher eventPublisher,
            DeliveryReportRepository deliveryReportRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.damagedOrMissingPieceTracker = damagedOrMissingPieceTracker;
        this.discrepancySettlementPlanner = discrepancySettlementPlanner;
        this.rules = rules;
        this.eventPublisher = eventPublisher;
        this.deliveryReportRepository = deliveryReportRepository;
    }

    /** Reports about deliveries that this organisation sent or received: first the open ones, then the most recently closed. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.AUDITOR})
    public List<DamagedOrMissingPieces> all() {
        return list(0).stream().flatMap(List::stream).toList();
    }

    /** The same by report, after the first {@code offset} reports. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.AUDITOR})
    public List<List<DamagedOrMissingPieces>> list(int offset) {
        return lines(unitOfWork.user(), () -> deliveryReportRepository.list(offset, REPORTS_MAX));
    }

    /** The open reports. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.AUDITOR})
    public List<DamagedOrMissingPieces> newest() {
        return lines(unitOfWork.user(), deliveryReportRepository::open).stream()
                .flatMap(List::stream)
                .toList();
    }

    private List<List<DamagedOrMissingPieces>> lines(
            SignedInUser who, Supplier<List<DamagedOrMissingGoodsReport>> reports) {
        OrganisationId self = who.organisation();
        databases.inTransaction(self, () -> {
            damagedOrMissingPieceTracker
                    .endWhatEnded(unitOfWork.now())
                    .forEach(report -> eventPublisher.publish(report.change()));
            return true;
        });
        return databases.inTransaction(
                self,
                () -> reports.get().stream()
                        .map(report -> damagedOrMissingPieceTracker.lines(who, report))
                        .toList());
    }

    /**
     * Applies a decision to every piece of a report for which it is possible.
     *
     * @param where the place; by default the region where this organisation last received goods
     */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
    public Settlement settle(String id, DeliveryDiscrepancyDecision decision, Optional<PlaceInput> where) {
        SignedInUser who = unitOfWork.user();
        OrganisationId self = who.organisation();
        Optional<DamagedOrMissingGoodsReport> found =
                databases.inTransaction(self, () -> deliveryReportRepository.find(id));
        if (found.isEmpty()) {
            return new NotSettled(UNKNOWN);
        }
        ItemSet pieces =
                databases.inTransaction(self, () -> damagedOrMissingPieceTracker.open(who, found.get(), decision));
        if (pieces.isEmpty()) {
            return new NotSettled("delivery.not-now");
        }
        List<DiscrepancySettlementPlanner.Move> planned =
                discrepancySettlementPlanner.plan(self, found.get(), pieces, decision);
        Optional<MovementRefusal> refusal = discrepancySettlementPlanner.movements(self, planned, where).stream()
                .flatMap(movement -> rules.firstRefusals(self, movement).stream())
                .findFirst();
        return databases.inTransaction(
                self, () -> settle(who, new Choice(id, decision, pieces, where), planned, refusal));
    }

    private record Choice(
            String id, DeliveryDiscrepancyDecision decision, ItemSet pieces, Optional<PlaceInput> where) {}

    /** @param refusal of a rule; it does not count when the other side is asked instead, because nothing moves then */
    private Settlement settle(
            SignedInUser who,
            Choice choice,
            List<DiscrepancySettlementPlanner.Move> planned,
            Optional<MovementRefusal> refusal) {
        DamagedOrMissingGoodsReport report =
                deliveryReportRepository.find(choice.id()).orElseThrow();
        int items = choice.pieces().count();
        if (choice.decision() == DeliveryDiscrepancyDecision.KEEP) {
            boolean missing = report.subject().kind() == DamagedOrMissingGoodsReport.Kind.MISSING;
            report.end(missing ? ReportedPieceState.TURNED_UP : ReportedPieceState.GOOD_AFTER_ALL, unitOfWork.now());
            eventPublisher.publish(report.change());
            return new Settled(List.of(), choice.decision(), items);
        }
        boolean allowed = discrepancySettlementPlanner.areAllowed(planned, choice.where(), unitOfWork.now());
        if (choice.decision() == DeliveryDiscrepancyDecision.ASK_BACK
                || !allowed && DiscrepancySettlementPlanner.areCorrections(planned)) {
            report.askBack(unitOfWork.now());
            eventPublisher.publish(report.change());
            return new Settled(List.of(), DeliveryDiscrepancyDecision.ASK_BACK, items);
        } else if (!allowed) {
            return new NotSettled("capture.not-authorised");
        } else if (refusal.isPresent()) {
            return new NotSettled(refusal.get());
        }
        RecordingResult recorded = discrepancySettlementPlanner.write(who, planned, choice.where());
        if (recorded instanceof RecordingResult.NotRecorded not) {
            return new NotSettled(not.refusals().getFirst());
        }
        List<Long> rows = ((RecordingResult.Waiting) recorded).outboxIds();
        report.decided(rows.stream().reduce(0L, Math::max));
        return new Settled(rows, choice.decision(), items);
    }
}
