package com.jitrace.app.goods.delivery;

import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.goods.unit.UnitLabelRepository;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.sync.outbox.OutboxMessage;
import com.jitrace.app.sync.outbox.OutboxRepository;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.PackedUnit;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Determines where reported pieces are according to the record, and what a user can decide about them; in the caller's transaction. */
@ApplicationScoped
class DamagedOrMissingPieceTracker {
    private final ReadModelQueries readModelQueries;

    private final UnitLabelRepository unitLabelRepository;
    private final Clock clock;
    private final DeliveryReportRepository deliveryReportRepository;
    private final OutboxRepository outboxRepository;
    private final UnitRepository unitRepository;

    @Inject
    DamagedOrMissingPieceTracker(
            ReadModelQueries readModelQueries,
            UnitLabelRepository unitLabelRepository,
            Clock clock,
            DeliveryReportRepository deliveryReportRepository,
            OutboxRepository outboxRepository,
            UnitRepository unitRepository) {
        this.unitLabelRepository = unitLabelRepository;
        this.clock = clock;
        this.readModelQueries = readModelQueries;
        this.deliveryReportRepository = deliveryReportRepository;
        this.outboxRepository = outboxRepository;
        this.unitRepository = unitRepository;
    }

    /** Closes the reports whose pieces are all settled; returns them. */
    List<DamagedOrMissingGoodsReport> endWhatEnded(long now) {
        List<DamagedOrMissingGoodsReport> ended = new ArrayList<>();
        for (DamagedOrMissingGoodsReport report : deliveryReportRepository.open()) {
            List<ReportedPieceState> states = runs(report).stream()
                    .map(run -> ReportedPieceState.of(report.subject(), run.state()))
                    .toList();
            if (states.stream().noneMatch(ReportedPieceState::isOpen)) {
                report.end(
                        states.stream()
                                .filter(state -> state != ReportedPieceState.WRITTEN_OFF)
                                .findFirst()
                                .orElse(ReportedPieceState.WRITTEN_OFF),
                        now);
                ended.add(report);
            }
        }
        return ended;
    }

    private List<ItemStateRun> runs(DamagedOrMissingGoodsReport report) {
        ItemNumberRange pieces = report.subject().pieces();
        int first = pieces.first();
        int last = pieces.last();
        return ItemStateRun.within(readModelQueries.runs(pieces.ref(), first, last), first, last);
    }

    /** Neighbouring pieces in the same state and unit. */
    private record Spot(IndexSpan span, ReportedPieceState state, String unit) {}

    private List<Spot> spots(DamagedOrMissingGoodsReport report) {
        List<Spot> spots = new ArrayList<>();
        for (ItemStateRun run : runs(report)) {
            ReportedPieceState now = ReportedPieceState.of(report.subject(), run.state());
            ReportedPieceState state = report.ended().isEmpty() || now == ReportedPieceState.WRITTEN_OFF
                    ? now
                    : ReportedPieceState.valueOf(report.ended());
            Spot next = new Spot(run.span(), state, run.state().unit());
            int last = spots.size() - 1;
            if (last >= 0
                    && spots.get(last).state() == state
                    && spots.get(last).unit().equals(next.unit())) {
                int first = spots.get(last).span().first();
                spots.set(last, new Spot(new IndexSpan(first, run.last()), state, next.unit()));
            } else {
                spots.add(next);
            }
        }
        return spots;
    }

    /** The pieces of a report, grouped by their present state. */
    List<DamagedOrMissingPieces> lines(SignedInUser who, DamagedOrMissingGoodsReport report) {
        boolean recording = isOnItsWay(report.outboxId());
        return spots(report).stream()
                .map(spot -> new DamagedOrMissingPieces(
                        report.id(),
                        report.subject().kind().name(),
                        report.isByUs(),
                        report.partner(),
                        report.subject().pieces().ref(),
                        spot.span().first(),
                        spot.span().last(),
                        spot.unit(),
                        outermost(spot.unit()),
                        spot.state(),
                        report.isAskedBack(),
                        recording,
                        recording || !report.ended().isEmpty() ? Set.of() : decisions(who, report, spot.state()),
                        report.reportedAt()))
                .toList();
    }

    private String outermost(String unit) {
        List<PackedUnit> around = unitRepository.around(unit);
        return around.isEmpty()
                ? ""
                : unitLabelRepository
                        .sscc(around.getLast().id())
                        .orElse(around.getLast().id());
    }

    private boolean isOnItsWay(long outboxId) {
        return outboxId != 0
                && outboxRepository
                        .find(outboxId)
                        .map(OutboxMessage::state)
                        .filter(state -> state == OutboxMessage.State.WAITING || state == OutboxMessage.State.SUBMITTED)
                        .isPresent();
    }

    private Set<DeliveryDiscrepancyDecision> decisions(
            SignedInUser who, DamagedOrMissingGoodsReport report, ReportedPieceState state) {
        if (!who.has(Role.BRAND_ADMIN) && !who.has(Role.BRAND_USER) && !who.has(Role.DISTRIBUTOR)) {
            return Set.of();
        }
        Set<DeliveryDiscrepancyDecision> all =
                DeliveryDiscrepancyDecision.of(report.subject(), state, report.isByUs(), report.isAskedBack());
        boolean own = readModelQueries.batch(report.subject().pieces().ref()).isPresent();
        if (own && !report.isByUs() && state == ReportedPieceState.ON_THE_WAY && hasEnded(report.partner())) {
            // goods that a former partner did not give back: it can record nothing any more
            all.add(DeliveryDiscrepancyDecision.WRITE_OFF);
        }
        // writing off is final: in the brand only an administrator may do it, a partner needs the brand's authorisation
        if (!(own ? who.has(Role.BRAND_ADMIN) : mayWriteOff(report))) {
            all.remove(DeliveryDiscrepancyDecision.WRITE_OFF);
        }
        return all;
    }

    private boolean hasEnded(PartyId partner) {
        return readModelQueries.authorisations().stream()
                .noneMatch(auth -> auth.toParty().equals(partner) && auth.lasts(clock.millis()));
    }

    private boolean mayWriteOff(DamagedOrMissingGoodsReport report) {
        PartyId self =
                report.isByUs() ? report.subject().sender() : report.subject().receiver();
        String act = DeliveryDiscrepancyDecision.writeOffAct(report.subject()).written();
        return readModelQueries.authorisations().stream()
                .anyMatch(auth -> auth.toParty().equals(self)
                        && !auth.revoked()
                        && auth.acts().contains(act));
    }

    /** The pieces of a report for which this decision is possible now. */
    ItemSet open(SignedInUser who, DamagedOrMissingGoodsReport report, DeliveryDiscrepancyDecision decision) {
        return ItemSet.of(lines(who, report).stream()
                .filter(line -> line.decisions().contains(decision))
                .map(line -> new ItemNumberRange(line.ref(), line.first(), line.last()))
                .toList());
    }
}
