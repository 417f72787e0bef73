package com.jitrace.app.goods.delivery;

import com.jitrace.app.goods.outcome.Recorded;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.recording.Recording;
import com.jitrace.app.goods.selection.BrandShare;
import com.jitrace.app.goods.selection.Pieces;
import com.jitrace.app.goods.selection.Selection;
import com.jitrace.app.goods.selection.SelectionResolver;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.readmodel.ItemRun;
import com.jitrace.app.sync.readmodel.PackedUnit;
import com.jitrace.app.sync.readmodel.ReadModel;
import com.jitrace.app.sync.readmodel.Units;
import com.jitrace.chain.entry.Observe;
import com.jitrace.chain.entry.Receive;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.hibernate.Session;

/**
 * Receives deliveries: compares the expected pieces with those that came, receives these, reports damaged and missing ones to the sender, and
 * records the other differences.
 */
@ApplicationScoped
public class ReceivingGoods {
    private static final String OBSERVE = "observe";
    private static final String SURPLUS = "surplus";
    private static final String DAMAGED = "damaged";

    /**
     * A user's count of a delivery. Each text is a code or link, a unit by its label, or items of a batch counted from 0 ({@code 7F3KQ 4-9}).
     *
     * @param there what came and is good
     * @param damaged what is damaged; it may have come earlier
     * @param missing what did not come and is to be reported to the sender
     * @param observe whether surplus items are recorded on the chain too, as far as the authorisation allows it
     */
    public record Count(List<String> there, List<String> damaged, List<String> missing, boolean observe) {}

    public sealed interface Receipt permits Received, NotReceived {}

    /**
     * Recorded.
     *
     * @param outboxIds rows in the organisation's outbox; none when pieces were only reported
     * @param items received
     * @param reported number of damaged or missing pieces reported to the sender
     */
    public record Received(List<Long> outboxIds, int items, int reported) implements Receipt {
        public Received {
            outboxIds = List.copyOf(outboxIds);
        }
    }

    /** Nothing was recorded. */
    public record NotReceived(List<Refusal> refusals) implements Receipt {
        public NotReceived {
            refusals = List.copyOf(refusals);
        }
    }

    private final UnitOfWork unitOfWork;
    private final Organisations organisations;
    private final SelectionResolver resolver;
    private final Recording recording;
    private final ReadingScans scans;
    private final PieceShares shares;
    private final ReportingDeliveries reports;
    private final ReadModel model;

    @Inject
    ReceivingGoods(
            UnitOfWork unitOfWork,
            Organisations organisations,
            SelectionResolver resolver,
            Recording recording,
            ReadingScans scans,
            PieceShares shares,
            ReportingDeliveries reports,
            ReadModel model) {
        this.unitOfWork = unitOfWork;
        this.organisations = organisations;
        this.resolver = resolver;
        this.recording = recording;
        this.scans = scans;
        this.shares = shares;
        this.reports = reports;
        this.model = model;
    }

    /** Compares the scanned pieces with those that are on their way to this organisation, in the scanned batches or, without a scan, in all. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
    public DeliveryComparison compare(List<String> there, List<String> damaged) {
        OrganisationId self = unitOfWork.user().organisation();
        List<DeliveryComparison.Scan> sound = scans.read(self, there);
        List<DeliveryComparison.Scan> broken = scans.read(self, damaged);
        return compare(coming(self), sound, broken);
    }

    private static DeliveryComparison compare(
            List<Arrival.Coming> coming, List<DeliveryComparison.Scan> sound, List<DeliveryComparison.Scan> broken) {
        Set<String> refs = all(sound).or(all(broken)).refs();
        Pieces expected = Pieces.of(coming.stream()
                .map(Arrival.Coming::pieces)
                .filter(one -> refs.isEmpty() || refs.contains(one.ref()))
                .toList());
        return DeliveryComparison.of(expected, sound, broken);
    }

    private static Pieces all(List<DeliveryComparison.Scan> scans) {
        return scans.stream().map(DeliveryComparison.Scan::pieces).reduce(Pieces.NONE, Pieces::or);
    }

    private List<Arrival.Coming> coming(OrganisationId self) {
        List<String> own = organisations.parties(self).stream().map(Party::id).toList();
        return unitOfWork.inDatabaseOf(
                self,
                session -> model.held(session, own, ReadModel.Side.INCOMING, 0, Integer.MAX_VALUE).stream()
                        .map(row -> coming(session, row))
                        .toList());
    }

    private static Arrival.Coming coming(Session session, ItemRun row) {
        List<PackedUnit> around = new Units(session).around(row.run().state().unit());
        return new Arrival.Coming(
                new Pieces.Stretch(row.ref(), row.run().span()),
                around.isEmpty() ? "" : around.get(around.size() - 1).id());
    }

    /** Receives the expected pieces that came, reports damaged and missing ones to the sender, and stores the differences. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
    public Receipt receive(Count count, Optional<PlaceInput> where) {
        SignedIn who = unitOfWork.user();
        OrganisationId self = who.organisation();
        List<DeliveryComparison.Scan> broken = scans.read(self, count.damaged());
        List<DeliveryComparison.Scan> absent = scans.read(self, count.missing());
        List<Refusal> unread = Stream.concat(broken.stream(), absent.stream())
                .filter(scan -> scan.pieces().isEmpty())
                .map(scan -> new Refusal(scan.typed(), "delivery.unknown"))
                .toList();
        if (!unread.isEmpty()) {
            return new NotReceived(unread);
        }
        List<Arrival.Coming> coming = coming(self);
        List<DeliveryComparison.Scan> scanned = scans.read(self, count.there());
        Pieces missing = missing(scanned, broken, absent);
        List<DeliveryComparison.Scan> sound = scanned.stream()
                .filter(scan -> scan.pieces().isEmpty()
                        || !scan.pieces().without(missing).isEmpty())
                .map(scan -> scan.without(missing))
                .toList();
        boolean counted = !sound.isEmpty() || !broken.isEmpty();
        DeliveryComparison comparison = compare(counted ? coming : List.of(), sound, broken);
        Pieces came = comparison.there().or(comparison.damaged());
        Arrival arrival = Arrival.of(coming, came);
        ReportingDeliveries.Said said = new ReportingDeliveries.Said(comparison.damaged(), missing, arrival.inUnits());
        Pieces surplus = count.observe() ? comparison.surplus() : Pieces.NONE;
        if (came.or(said.missing()).or(surplus).isEmpty()) {
            return new NotReceived(List.of(new Refusal("", "capture.nothing-expected")));
        }
        Goods goods = new Goods(arriving(self, arrival), shares.of(self, surplus), shares.of(self, said.damaged()));
        Set<String> own = reports.own(self);
        return unitOfWork.inDatabaseOf(self, session -> {
            ReportingDeliveries.Subjects subjects = reports.subjects(session, own, said);
            return subjects.refusals().isEmpty()
                    ? write(session, who, where, goods, comparison, subjects)
                    : new NotReceived(subjects.refusals());
        });
    }

    /** A missing piece may belong to a case whose label was scanned, but a piece that was scanned itself, or is damaged, is not missing. */
    private static Pieces missing(
            List<DeliveryComparison.Scan> scanned,
            List<DeliveryComparison.Scan> broken,
            List<DeliveryComparison.Scan> absent) {
        Pieces singles =
                all(scanned.stream().filter(DeliveryComparison.Scan::isSingle).toList());
        return all(absent).without(singles).without(all(broken));
    }

    /** The goods for the entries, by brand. */
    private record Goods(List<BrandShare> arriving, List<BrandShare> surplus, List<BrandShare> damaged) {}

    private List<BrandShare> arriving(OrganisationId self, Arrival arrival) {
        List<BrandShare> arriving = new ArrayList<>(shares.of(self, arrival.loose()));
        arrival.units()
                .forEach(unit -> arriving.addAll(
                        resolver.resolve(self, new Selection.OfUnit(unit)).shares()));
        return arriving;
    }

    private Receipt write(
            Session session,
            SignedIn who,
            Optional<PlaceInput> where,
            Goods goods,
            DeliveryComparison comparison,
            ReportingDeliveries.Subjects subjects) {
        Recorded received = recording.write(
                session,
                who,
                recording.now("receive", where),
                goods.arriving(),
                (share, details) -> List.of(new Receive(share.goods(), details)));
        if (!(received instanceof Recorded.Waiting waiting)) {
            return new NotReceived(((Recorded.NotRecorded) received).refusals());
        }
        List<Long> rows = new ArrayList<>(waiting.outboxIds());
        List<Long> surplus = observe(session, who, where, goods.surplus(), SURPLUS);
        rows.addAll(surplus);
        List<BrandShare> marked = goods.damaged().stream()
                .filter(share -> shares.mayRecord(session, share, OBSERVE, where))
                .toList();
        rows.addAll(observe(session, who, where, marked, DAMAGED));
        long receipt = waiting.outboxIds().stream().reduce(0L, Math::max);
        reports.keep(session, subjects, receipt, unitOfWork.now());
        keep(session, who, comparison, !surplus.isEmpty());
        int reported = subjects.all().stream()
                .mapToInt(subject -> subject.pieces().count())
                .sum();
        return new Received(rows, waiting.items(), reported);
    }

    private List<Long> observe(
            Session session, SignedIn who, Optional<PlaceInput> where, List<BrandShare> goods, String kind) {
        Recorded observed = recording.write(
                session,
                who,
                recording.now(OBSERVE, where),
                goods,
                (share, details) -> List.of(new Observe(share.goods(), kind, details)));
        return observed instanceof Recorded.Waiting waiting ? waiting.outboxIds() : List.of();
    }

    private void keep(Session session, SignedIn who, DeliveryComparison comparison, boolean observed) {
        for (DeliveryComparison.Difference difference : comparison.differences()) {
            boolean onChain = observed && difference.kind() == DeliveryComparison.Kind.SURPLUS;
            session.persist(new Discrepancy(
                    unitOfWork.newId(), difference, onChain ? "observed" : "noted", who.accountId(), unitOfWork.now()));
        }
    }

    /** The most recent differences in this organisation's deliveries. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.AUDITOR})
    public List<Discrepancy> discrepancies() {
        return unitOfWork.inOwnDatabase(
                session -> session.createQuery("from Discrepancy d order by d.createdAt desc, d.id", Discrepancy.class)
                        .setMaxResults(200)
                        .list());
    }
}
