package com.jitrace.app.goods.delivery;

import com.jitrace.app.goods.despatch.Despatch;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Receives deliveries: compares the expected pieces with those that came, receives these, reports damaged and missing ones to the sender, and
 * records the other differences.
 */
@ApplicationScoped
public class DeliveryReceiptService {
    /** Most rows in one list. */
    public static final int DISCREPANCIES_MAX = 200;

    public static final MovementRefusal UNKNOWN_DESPATCH = new MovementRefusal("", "despatch.unknown");

    /**
     * A user's count of a delivery. Each text is a code or link, a unit by its label, or items of a batch counted from 0 ({@code 7F3KQ 4-9}).
     *
     * @param there what came and is good
     * @param damaged what is damaged; it may have come earlier
     * @param missing what did not come and is to be reported to the sender
     * @param observe whether surplus items are recorded on the chain too, as far as the authorisation allows it
     * @param despatch the id, despatch number or order number of the despatch that is counted, or ""
     */
    public record Count(
            List<String> there, List<String> damaged, List<String> missing, boolean observe, String despatch) {
        public Count(List<String> there, List<String> damaged, List<String> missing, boolean observe) {
            this(there, damaged, missing, observe, "");
        }
    }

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
    public record NotReceived(List<MovementRefusal> refusals) implements Receipt {
        public NotReceived {
            refusals = List.copyOf(refusals);
        }
    }

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final IncomingPieceFinder incomingPieceFinder;
    private final DeliveryScanResolver deliveryScanResolver;
    private final ReceiptEntryBuilder receiptEntryBuilder;
    private final DeliveryReportWriter deliveryReportWriter;
    private final DeliveryDiscrepancyRepository deliveryDiscrepancyRepository;

    @Inject
    DeliveryReceiptService(
            UnitOfWork unitOfWork,
            Databases databases,
            IncomingPieceFinder incomingPieceFinder,
            DeliveryScanResolver deliveryScanResolver,
            ReceiptEntryBuilder receiptEntryBuilder,
            DeliveryReportWriter deliveryReportWriter,
            DeliveryDiscrepancyRepository deliveryDiscrepancyRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.incomingPieceFinder = incomingPieceFinder;
        this.deliveryScanResolver = deliveryScanResolver;
        this.receiptEntryBuilder = receiptEntryBuilder;
        this.deliveryReportWriter = deliveryReportWriter;
        this.deliveryDiscrepancyRepository = deliveryDiscrepancyRepository;
    }

    /**
     * Compares the scanned pieces with those that are on their way to this organisation: in the named despatch, else in the scanned batches or, without a
     * scan, in all. Empty when the name fits no despatch, or several.
     */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
    public Optional<DeliveryComparison> compare(List<String> there, List<String> damaged, String named) {
        Optional<Despatch> despatch = incomingPieceFinder.despatch(named);
        return named.isBlank() || despatch.isPresent()
                ? Optional.of(compare(there, damaged, despatch))
                : Optional.empty();
    }

    private DeliveryComparison compare(List<String> there, List<String> damaged, Optional<Despatch> despatch) {
        OrganisationId self = unitOfWork.user().organisation();
        List<DeliveryComparison.Scan> sound = deliveryScanResolver.read(self, there);
        List<DeliveryComparison.Scan> broken = deliveryScanResolver.read(self, damaged);
        DeliveryComparison comparison = compare(incomingPieceFinder.of(self), sound, broken, despatch);
        incomingPieceFinder.noteUnexpected(self, comparison, Optional.empty());
        return comparison;
    }

    private static DeliveryComparison compare(
            List<DeliveryReceiptPlan.Coming> coming,
            List<DeliveryComparison.Scan> sound,
            List<DeliveryComparison.Scan> broken,
            Optional<Despatch> despatch) {
        ItemSet scanned = all(sound).or(all(broken));
        Set<BatchRef> refs = despatch.isPresent() ? Set.of() : scanned.refs();
        ItemSet expected = ItemSet.of(coming.stream()
                .map(DeliveryReceiptPlan.Coming::pieces)
                .filter(one -> refs.isEmpty() || refs.contains(one.ref()))
                .toList());
        return DeliveryComparison.of(
                despatch.map(one -> expected.and(ItemSet.of(one.shipped()).or(scanned)))
                        .orElse(expected),
                sound,
                broken);
    }

    private static ItemSet all(List<DeliveryComparison.Scan> scans) {
        return scans.stream().map(DeliveryComparison.Scan::pieces).reduce(ItemSet.NONE, ItemSet::or);
    }

    /** Receives the expected pieces that came, reports damaged and missing ones to the sender, and stores the differences. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
    public Receipt receive(Count count, Optional<PlaceInput> where) {
        Optional<Despatch> despatch = incomingPieceFinder.despatch(count.despatch());
        return count.despatch().isBlank() || despatch.isPresent()
                ? receive(count, where, despatch)
                : new NotReceived(List.of(UNKNOWN_DESPATCH));
    }

    private Receipt receive(Count count, Optional<PlaceInput> where, Optional<Despatch> despatch) {
        SignedInUser who = unitOfWork.user();
        OrganisationId self = who.organisation();
        List<DeliveryComparison.Scan> broken = deliveryScanResolver.read(self, count.damaged());
        List<DeliveryComparison.Scan> absent = deliveryScanResolver.read(self, count.missing());
        List<MovementRefusal> unread = Stream.concat(broken.stream(), absent.stream())
                .filter(scan -> scan.pieces().isEmpty())
                .map(scan -> new MovementRefusal(scan.typed(), "delivery.unknown"))
                .toList();
        if (!unread.isEmpty()) {
            return new NotReceived(unread);
        }
        List<DeliveryReceiptPlan.Coming> coming = incomingPieceFinder.of(self);
        List<DeliveryComparison.Scan> scanned = deliveryScanResolver.read(self, count.there());
        ItemSet missing = missing(scanned, broken, absent);
        List<DeliveryComparison.Scan> sound = scanned.stream()
                .filter(scan -> scan.pieces().isEmpty()
                        || !scan.pieces().without(missing).isEmpty())
                .map(scan -> scan.without(missing))
                .toList();
        boolean counted = !sound.isEmpty() || !broken.isEmpty();
        DeliveryComparison comparison = compare(counted ? coming : List.of(), sound, broken, despatch);
        incomingPieceFinder.noteUnexpected(self, comparison, where);
        ItemSet came = comparison.there().or(comparison.damaged());
        DeliveryReceiptPlan arrival = DeliveryReceiptPlan.of(coming, came);
        // a unit is received as a whole, so what did not come in it cannot stay on its way
        ItemSet lacking = missing.or(arrival.inUnits().without(came));
        DeliveryReportWriter.Said said =
                new DeliveryReportWriter.Said(comparison.damaged(), lacking, arrival.inUnits());
        ItemSet surplus = count.observe() ? comparison.surplus() : ItemSet.NONE;
        if (came.or(said.missing()).or(surplus).isEmpty() && despatch.isEmpty()) {
            return new NotReceived(List.of(new MovementRefusal("", "capture.nothing-expected")));
        }
        ReceiptEntryBuilder.Counted goods = receiptEntryBuilder.goods(self, arrival, surplus, said.damaged());
        List<MovementRefusal> refusals = receiptEntryBuilder.refusals(self, goods, where);
        if (!refusals.isEmpty()) {
            return new NotReceived(refusals);
        }
        Set<PartyId> own = deliveryReportWriter.own(self);
        return databases.inTransaction(self, () -> {
            DeliveryReportWriter.Subjects subjects = deliveryReportWriter.subjects(own, said);
            Receipt receipt = subjects.refusals().isEmpty()
                    ? write(who, where, goods, comparison, subjects)
                    : new NotReceived(subjects.refusals());
            if (receipt instanceof Received && despatch.isPresent()) {
                incomingPieceFinder.count(
                        despatch.get(),
                        Stream.concat(sound.stream(), broken.stream()).toList(),
                        missing);
            }
            return receipt;
        });
    }

    /** A missing piece may belong to a case whose label was scanned, but a piece that was scanned itself, or is damaged, is not missing. */
    private static ItemSet missing(
            List<DeliveryComparison.Scan> scanned,
            List<DeliveryComparison.Scan> broken,
            List<DeliveryComparison.Scan> absent) {
        ItemSet singles =
                all(scanned.stream().filter(DeliveryComparison.Scan::isSingle).toList());
        return all(absent).without(singles).without(all(broken));
    }

    private Receipt write(
            SignedInUser who,
            Optional<PlaceInput> where,
            ReceiptEntryBuilder.Counted goods,
            DeliveryComparison comparison,
            DeliveryReportWriter.Subjects subjects) {
        RecordingResult received = receiptEntryBuilder.receive(who, where, goods);
        if (!(received instanceof RecordingResult.Waiting waiting)) {
            return new NotReceived(((RecordingResult.NotRecorded) received).refusals());
        }
        List<Long> rows = new ArrayList<>(waiting.outboxIds());
        List<Long> surplus = receiptEntryBuilder.observeSurplus(who, where, goods);
        rows.addAll(surplus);
        rows.addAll(receiptEntryBuilder.observeDamage(who, where, goods));
        long receipt = waiting.outboxIds().stream().reduce(0L, Math::max);
        deliveryReportWriter.keep(subjects, receipt, unitOfWork.now());
        keep(who, comparison, !surplus.isEmpty());
        int reported = subjects.all().stream()
                .mapToInt(subject -> subject.pieces().count())
                .sum();
        return new Received(rows, waiting.items(), reported);
    }

    private void keep(SignedInUser who, DeliveryComparison comparison, boolean observed) {
        for (DeliveryComparison.Difference difference : comparison.differences()) {
            boolean onChain = observed && difference.kind() == DeliveryComparison.Kind.SURPLUS;
            deliveryDiscrepancyRepository.insert(new DeliveryDiscrepancy(
                    unitOfWork.newId(), difference, onChain ? "observed" : "noted", who.accountId(), unitOfWork.now()));
        }
    }

    /** The most recent differences in this organisation's deliveries. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.AUDITOR})
    public List<DeliveryDiscrepancy> discrepancies() {
        return discrepancies(0);
    }

    /** The same after the first {@code offset}. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.AUDITOR})
    public List<DeliveryDiscrepancy> discrepancies(int offset) {
        return unitOfWork.inTransaction(() -> deliveryDiscrepancyRepository.list(offset, DISCREPANCIES_MAX));
    }
}
