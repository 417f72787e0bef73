package com.jitrace.app.goods.delivery;

import com.jitrace.app.goods.movement.Movement;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.recording.EventRecorder;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.goods.selection.SelectionBrandShare;
import com.jitrace.app.goods.selection.SelectionResolver;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.MovementStepQueries;
import com.jitrace.app.sync.readmodel.PackedUnit;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.CancelStatement;
import com.jitrace.chain.entry.ChainEntryReference;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.entry.CorrectStatement;
import com.jitrace.chain.entry.DestroyStatement;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.ReceiveStatement;
import com.jitrace.chain.entry.ShipStatement;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Determines the entries that carry out a decision about reported pieces. */
@ApplicationScoped
class DiscrepancySettlementPlanner {

    /** Safety margin before the chain's time limit for corrections, for the way to the chain. */
    private static final long ON_THE_WAY_MILLIS = 600_000;

    /**
     * One step of a decision.
     *
     * @param acts those of its statements
     * @param until the last moment at which the chain accepts it, milliseconds since 1970, UTC
     */
    record Move(
            SelectionBrandShare share, List<AuthorisableAct> acts, long until, EventRecorder.StatementFactory kind) {
        /** The act that the authorisation must allow. */
        AuthorisableAct act() {
            return acts.getFirst();
        }
    }

    /** Goods for one entry: loose pieces, or a unit. */
    private record Parcel(ItemSet pieces, String unit, Optional<ItemJourneyStep> shipped, ReportedPieceState state) {}

    private final Databases databases;
    private final ReadModelQueries readModelQueries;
    private final SelectionResolver resolver;
    private final PieceByBrandGrouper pieceByBrandGrouper;
    private final EventRecorder eventRecorder;
    private final DeliveryReportRepository deliveryReportRepository;
    private final UnitRepository unitRepository;
    private final MovementStepQueries movementStepQueries;

    @Inject
    DiscrepancySettlementPlanner(
            Databases databases,
            ReadModelQueries readModelQueries,
            SelectionResolver resolver,
            PieceByBrandGrouper pieceByBrandGrouper,
            EventRecorder eventRecorder,
            DeliveryReportRepository deliveryReportRepository,
            UnitRepository unitRepository,
            MovementStepQueries movementStepQueries) {
        this.databases = databases;
        this.readModelQueries = readModelQueries;
        this.resolver = resolver;
        this.pieceByBrandGrouper = pieceByBrandGrouper;
        this.eventRecorder = eventRecorder;
        this.deliveryReportRepository = deliveryReportRepository;
        this.unitRepository = unitRepository;
        this.movementStepQueries = movementStepQueries;
    }

    /** The entries for a decision; none when the decision only informs the other side. */
    List<Move> plan(
            OrganisationId self,
            DamagedOrMissingGoodsReport report,
            ItemSet pieces,
            DeliveryDiscrepancyDecision decision) {
        if (decision == DeliveryDiscrepancyDecision.ASK_BACK || decision == DeliveryDiscrepancyDecision.KEEP) {
            return List.of();
        }
        List<Parcel> parcels = databases.inTransaction(self, () -> parcels(report, pieces, decision));
        List<Move> moves = new ArrayList<>();
        for (Parcel parcel : parcels) {
            List<SelectionBrandShare> named = parcel.unit().isEmpty()
                    ? pieceByBrandGrouper.of(self, parcel.pieces())
                    : resolver.resolve(self, new GoodsSelection.OfUnit(parcel.unit()))
                            .shares();
            named.forEach(share -> moves.add(move(share, parcel, report, decision)));
        }
        return moves;
    }

    private static Move move(
            SelectionBrandShare share,
            Parcel parcel,
            DamagedOrMissingGoodsReport report,
            DeliveryDiscrepancyDecision decision) {
        String sender = report.subject().sender().value();
        if (decision == DeliveryDiscrepancyDecision.WRITE_OFF) {
            boolean missing = report.subject().kind() == DamagedOrMissingGoodsReport.Kind.MISSING;
            return always(
                    share,
                    DeliveryDiscrepancyDecision.writeOffAct(report.subject()),
                    (goods, details) -> List.of(
                            missing ? new CancelStatement(goods, details) : new DestroyStatement(goods, details)));
        } else if (parcel.shipped().isPresent()) {
            ItemJourneyStep entry = parcel.shipped().get();
            return new Move(
                    share,
                    List.of(AuthorisableAct.CORRECT),
                    entry.blockTime() + ChainLimits.CORRECTION_AGE_MILLIS_MAX - ON_THE_WAY_MILLIS,
                    (one, details) -> List.of(
                            new CorrectStatement(one.goods(), ChainEntryReference.parse(entry.entry()), details)));
        } else if (decision == DeliveryDiscrepancyDecision.TAKE_BACK) {
            return always(
                    share, AuthorisableAct.RECEIVE, (goods, details) -> List.of(new ReceiveStatement(goods, details)));
        }
        return parcel.state() == ReportedPieceState.ON_THE_WAY
                // the pieces never left the sender, so the record is completed with a receipt and a return shipment
                ? new Move(
                        share,
                        List.of(AuthorisableAct.RECEIVE, AuthorisableAct.SHIP),
                        Long.MAX_VALUE,
                        (one, details) -> List.of(
                                new ReceiveStatement(one.goods(), details),
                                new ShipStatement(one.goods(), sender, details)))
                : always(
                        share,
                        AuthorisableAct.SHIP,
                        (goods, details) -> List.of(new ShipStatement(goods, sender, details)));
    }

    private interface Statements {
        List<Statement> of(EventGoods goods, EventDetails details);
    }

    private static Move always(SelectionBrandShare share, AuthorisableAct act, Statements statements) {
        return new Move(share, List.of(act), Long.MAX_VALUE, (one, details) -> statements.of(one.goods(), details));
    }

    private List<Parcel> parcels(
            DamagedOrMissingGoodsReport report, ItemSet pieces, DeliveryDiscrepancyDecision decision) {
        Map<String, Parcel> parcels = new TreeMap<>();
        for (ItemNumberRange stretch : pieces.stretches()) {
            for (ItemStateRun run : readModelQueries.runs(stretch.ref(), stretch.first(), stretch.last())) {
                ReportedPieceState state = ReportedPieceState.of(report.subject(), run.state());
                ItemSet here = ItemSet.of(List.of(ItemNumberRange.of(stretch.ref(), run.span())))
                        .and(pieces);
                if (decision == DeliveryDiscrepancyDecision.TAKE_BACK && state == ReportedPieceState.ON_THE_WAY) {
                    here.stretches()
                            .forEach(one -> deliveryReportRepository
                                    .shipments(
                                            one,
                                            entry -> entry.toParty()
                                                    .equals(report.subject().receiver()))
                                    .forEach(sent -> join(
                                            parcels,
                                            sent.entry().entry(),
                                            new Parcel(
                                                    ItemSet.of(List.of(sent.pieces())),
                                                    sent.entry().viaUnit(),
                                                    Optional.of(sent.entry()),
                                                    state))));
                } else {
                    boolean asUnit = decision != DeliveryDiscrepancyDecision.WRITE_OFF
                            && state != ReportedPieceState.AT_RECEIVER;
                    String unit = asUnit ? outermost(run.state()) : "";
                    join(parcels, state + unit, new Parcel(here, unit, Optional.empty(), state));
                }
            }
        }
        return List.copyOf(parcels.values());
    }

    private static void join(Map<String, Parcel> parcels, String key, Parcel parcel) {
        parcels.merge(
                key,
                parcel,
                (one, more) -> new Parcel(one.pieces().or(more.pieces()), one.unit(), one.shipped(), one.state()));
    }

    private String outermost(ItemState state) {
        List<PackedUnit> around = unitRepository.around(state.unit());
        return around.isEmpty() ? "" : around.get(around.size() - 1).id();
    }

    /** The moves as the rules see them. */
    List<Movement> movements(OrganisationId self, List<Move> moves, Optional<PlaceInput> where) {
        return databases.inTransaction(
                self,
                () -> moves.stream()
                        .flatMap(move -> move.acts().stream()
                                .map(act -> Movement.of(
                                        Movement.Procedure.SETTLEMENT,
                                        act,
                                        lastPlace(move.share(), where),
                                        List.of(move.share()))))
                        .toList());
    }

    /** Whether a shipment is corrected. When it is too late for that, only the receiver can return the goods. */
    static boolean areCorrections(List<Move> moves) {
        return moves.stream().anyMatch(move -> move.act() == AuthorisableAct.CORRECT);
    }

    /** Whether the validators will accept all entries, as far as this organisation knows. */
    boolean areAllowed(List<Move> moves, Optional<PlaceInput> where, long now) {
        return moves.stream()
                .allMatch(move -> now < move.until()
                        && pieceByBrandGrouper.mayRecord(move.share(), move.act(), lastPlace(move.share(), where)));
    }

    RecordingResult write(SignedInUser who, List<Move> moves, Optional<PlaceInput> where) {
        List<Long> rows = new ArrayList<>();
        int items = 0;
        for (Move move : moves) {
            RecordingResult recorded = eventRecorder.write(
                    who,
                    eventRecorder.now(move.act(), lastPlace(move.share(), where)),
                    List.of(move.share()),
                    move.kind());
            if (!(recorded instanceof RecordingResult.Waiting waiting)) {
                return recorded;
            }
            rows.addAll(waiting.outboxIds());
            items += waiting.items();
        }
        return new RecordingResult.Waiting(rows, items);
    }

    /** A partner's entry needs a place; the default is the region where the partner last received goods. */
    private Optional<PlaceInput> lastPlace(SelectionBrandShare share, Optional<PlaceInput> where) {
        return where.isPresent() || share.own()
                ? where
                : movementStepQueries
                        .lastRegionOfReceipt(share.party().id())
                        .flatMap(region -> PlaceInput.read(region, ""));
    }
}
