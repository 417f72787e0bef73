package com.jitrace.app.sync.outbox;

import com.jitrace.app.organisation.background.BackgroundExecutor;
import com.jitrace.app.organisation.key.OrganisationKeyRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.document.CommitmentOpeningRepository;
import com.jitrace.app.sync.outbox.SignedBatchReader.Parcel;
import com.jitrace.app.sync.readmodel.ItemQueries;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.chain.entry.ShipStatement;
import com.jitrace.chain.signing.SignedBatch;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Brings other organisations what a batch refers to, before it is submitted: the openings of its commitments, and each {@link PreSubmitDataTransfer}. */
@ApplicationScoped
class PreSubmitDataDeliverer {
    sealed interface Readiness {}

    record Ready(SignedBatch batch) implements Readiness {}

    /** Later batches may overtake it. */
    record Parked() implements Readiness {}

    /** It is no longer open, or no more batches can be parked. */
    record Blocked() implements Readiness {}

    private final Map<OrganisationId, ParkedOutboxBatches> outboxes = new ConcurrentHashMap<>();
    private final Databases databases;
    private final List<PreSubmitDataTransfer> enclosures;
    private final BackgroundExecutor background;
    private final Clock clock;
    private final OrganisationKeyRepository organisationKeyRepository;
    private final CommitmentOpeningRepository commitmentOpeningRepository;
    private final OutboxRepository outboxRepository;
    private final ItemQueries itemQueries;
    private final UnitRepository unitRepository;

    @Inject
    PreSubmitDataDeliverer(
            Databases databases,
            @Any Instance<PreSubmitDataTransfer> enclosures,
            BackgroundExecutor background,
            Clock clock,
            OrganisationKeyRepository organisationKeyRepository,
            CommitmentOpeningRepository commitmentOpeningRepository,
            OutboxRepository outboxRepository,
            ItemQueries itemQueries,
            UnitRepository unitRepository) {
        this.databases = databases;
        this.enclosures = enclosures.stream().toList();
        this.background = background;
        this.clock = clock;
        this.organisationKeyRepository = organisationKeyRepository;
        this.commitmentOpeningRepository = commitmentOpeningRepository;
        this.outboxRepository = outboxRepository;
        this.itemQueries = itemQueries;
        this.unitRepository = unitRepository;
    }

    /** Retries what is due, and returns when each batch that stays parked was accepted, by its first row. */
    Map<Long, Long> retryParked(OrganisationId from) {
        ParkedOutboxBatches parked = parkedOf(from);
        parked.retry(background);
        return parked.openSinceByRow();
    }

    int parkedBatches() {
        return outboxes.values().stream().mapToInt(ParkedOutboxBatches::count).sum();
    }

    private ParkedOutboxBatches parkedOf(OrganisationId from) {
        return outboxes.computeIfAbsent(from, first -> new ParkedOutboxBatches(itemQueries, unitRepository));
    }

    SignedBatchReader parcels(OrganisationId from, List<OutboxRepository.Head> open) {
        return new SignedBatchReader(
                organisationKeyRepository, commitmentOpeningRepository, outboxRepository, databases, clock, from, open);
    }

    /** Repeatable. Call it for the batches of an outbox in their order. */
    Readiness deliver(OrganisationId from, OutboxRepository.Head head, SignedBatchReader parcels) {
        return parcels.take(head)
                .map(parcel -> deliverOrPark(from, head, parcel))
                .orElseGet(Blocked::new);
    }

    private Readiness deliverOrPark(OrganisationId from, OutboxRepository.Head head, Parcel parcel) {
        ParkedOutboxBatches parked = parkedOf(from);
        Supplier<StatementSubjects> footprint = () ->
                databases.readOnly(from, () -> StatementSubjects.of(itemQueries, unitRepository, parcel.statements()));
        CrossDatabaseCopyAttempt delivery = new CrossDatabaseCopyAttempt(from, head, () -> copy(from, parcel), clock);
        if (!parked.holdUp(footprint)
                && (!needsDelivery(parcel) || parked.deliver(destination(parcel), delivery, background))) {
            return new Ready(parcel.batch());
        }
        return parked.park(head, footprint.get()) ? new Parked() : new Blocked();
    }

    private boolean needsDelivery(Parcel parcel) {
        return !parcel.openings().isEmpty()
                || enclosures.stream()
                        .anyMatch(enclosure -> parcel.statements().stream().anyMatch(enclosure::concerns));
    }

    private static ParkedOutboxBatches.Destination destination(Parcel parcel) {
        return new ParkedOutboxBatches.Destination(
                parcel.tenant(),
                parcel.statements().stream()
                        .flatMap(statement ->
                                statement instanceof ShipStatement ship ? Stream.of(ship.to()) : Stream.empty())
                        .collect(Collectors.toSet()));
    }

    private void copy(OrganisationId from, Parcel parcel) {
        if (!parcel.openings().isEmpty()) {
            databases.inTransaction(parcel.tenant(), () -> {
                commitmentOpeningRepository.insertMissing(parcel.openings());
                return true;
            });
        }
        enclosures.forEach(enclosure -> enclosure.deliver(from, parcel.tenant(), parcel.statements()));
    }
}
