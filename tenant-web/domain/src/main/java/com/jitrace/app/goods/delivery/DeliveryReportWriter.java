package com.jitrace.app.goods.delivery;

import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.tenancy.IdGenerator;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Creates the reports of damaged and missing pieces, each for the sender of the pieces. */
@ApplicationScoped
class DeliveryReportWriter {
    /**
     * What the receiver reports.
     *
     * @param comingIn pieces that the receiver now holds according to the record, because they were in a received unit
     */
    record Said(ItemSet damaged, ItemSet missing, ItemSet comingIn) {}

    /** The subjects of the reports; pieces that were not shipped to this organisation become refusals. */
    record Subjects(List<DamagedOrMissingGoodsReport.Subject> all, List<MovementRefusal> refusals) {}

    private final OrganisationDirectory organisationDirectory;
    private final ReadModelQueries readModelQueries;
    private final EventPublisher eventPublisher;
    private final IdGenerator idGenerator;
    private final DeliveryReportRepository deliveryReportRepository;

    @Inject
    DeliveryReportWriter(
            OrganisationDirectory organisationDirectory,
            ReadModelQueries readModelQueries,
            EventPublisher eventPublisher,
            IdGenerator idGenerator,
            DeliveryReportRepository deliveryReportRepository) {
        this.organisationDirectory = organisationDirectory;
        this.readModelQueries = readModelQueries;
        this.eventPublisher = eventPublisher;
        this.idGenerator = idGenerator;
        this.deliveryReportRepository = deliveryReportRepository;
    }

    /** The parties as which this organisation receives goods. */
    Set<PartyId> own(OrganisationId self) {
        return Set.copyOf(organisationDirectory.partyIds(self));
    }

    Subjects subjects(Set<PartyId> own, Said said) {
        List<DamagedOrMissingGoodsReport.Subject> all = new ArrayList<>();
        List<MovementRefusal> refusals = new ArrayList<>();

        ItemSet damaged = said.damaged()
                .without(deliveryReportRepository.reported(DamagedOrMissingGoodsReport.Kind.DAMAGED, said.damaged()));
        ItemSet missing = said.missing()
                .without(deliveryReportRepository.reported(DamagedOrMissingGoodsReport.Kind.MISSING, said.missing()));
        ItemSet here = said.comingIn().or(inHand(own, missing));
        add(own, new Group(DamagedOrMissingGoodsReport.Kind.DAMAGED, damaged, false), all, refusals);
        add(own, new Group(DamagedOrMissingGoodsReport.Kind.MISSING, missing.without(here), false), all, refusals);
        add(own, new Group(DamagedOrMissingGoodsReport.Kind.MISSING, missing.and(here), true), all, refusals);
        return new Subjects(all, refusals);
    }

    private record Group(DamagedOrMissingGoodsReport.Kind kind, ItemSet pieces, boolean held) {}

    private void add(
            Set<PartyId> own,
            Group group,
            List<DamagedOrMissingGoodsReport.Subject> all,
            List<MovementRefusal> refusals) {
        for (ItemNumberRange stretch : group.pieces().stretches()) {
            List<DeliveryReportRepository.Shipment> shipments = isOurs(own, stretch)
                    ? deliveryReportRepository.shipments(
                            stretch, entry -> own.contains(entry.toParty()) && !own.contains(entry.sender()))
                    : List.of();
            int sent = shipments.stream()
                    .mapToInt(shipment -> shipment.pieces().count())
                    .sum();
            if (sent < stretch.count()) {
                refusals.add(new MovementRefusal(stretch.ref().value(), "delivery.not-sent"));
            }
            shipments.stream()
                    .sorted(Comparator.comparingInt(
                            shipment -> shipment.pieces().first()))
                    .forEach(shipment -> join(
                            all,
                            new DamagedOrMissingGoodsReport.Subject(
                                    group.kind(),
                                    shipment.entry().sender(),
                                    shipment.entry().toParty(),
                                    shipment.pieces(),
                                    group.held())));
        }
    }

    /** Neighbouring cases of one sender are one report. */
    private static void join(List<DamagedOrMissingGoodsReport.Subject> all, DamagedOrMissingGoodsReport.Subject next) {
        Optional<DamagedOrMissingGoodsReport.Subject> both =
                all.isEmpty() ? Optional.empty() : all.getLast().and(next);
        both.ifPresentOrElse(joined -> all.set(all.size() - 1, joined), () -> all.add(next));
    }

    /** Whether this organisation holds every piece or is its addressee. */
    private boolean isOurs(Set<PartyId> own, ItemNumberRange stretch) {
        IndexSpan span = stretch.span();
        return ItemStateRun.within(
                        readModelQueries.runs(stretch.ref(), span.first(), span.last()), span.first(), span.last())
                .stream()
                .map(ItemStateRun::state)
                .allMatch(state -> own.contains(state.addressee()) || isInHand(own, state));
    }

    private static boolean isInHand(Set<PartyId> own, ItemState state) {
        return own.contains(state.custodian())
                && state.addressee().isEmpty()
                && state.status().equals(ItemState.RELEASED);
    }

    private ItemSet inHand(Set<PartyId> own, ItemSet pieces) {
        return ItemSet.of(pieces.stretches().stream()
                        .flatMap(one -> readModelQueries.runs(one.ref(), one.first(), one.last()).stream()
                                .filter(run -> isInHand(own, run.state()))
                                .map(run -> ItemNumberRange.of(one.ref(), run.span())))
                        .toList())
                .and(pieces);
    }

    /**
     * Stores the reports; {@link DeliveryReportCopyListener} copies them to the senders.
     *
     * @param receipt row of the outbox with which the pieces come in, or 0
     */
    void keep(Subjects subjects, long receipt, long now) {
        for (DamagedOrMissingGoodsReport.Subject subject : subjects.all()) {
            DamagedOrMissingGoodsReport report =
                    new DamagedOrMissingGoodsReport(idGenerator.next(), subject, receipt, now);
            deliveryReportRepository.insert(report);
            eventPublisher.publish(report.change());
        }
    }
}
