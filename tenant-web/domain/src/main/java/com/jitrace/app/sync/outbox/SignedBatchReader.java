package com.jitrace.app.sync.outbox;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.key.OrganisationKeyRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.document.CommitmentOpening;
import com.jitrace.app.sync.document.CommitmentOpeningRepository;
import com.jitrace.app.sync.document.StepPackValuesDocument;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventPlace;
import com.jitrace.chain.entry.GoodsEventStatement;
import com.jitrace.chain.entry.LogEntry;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.signing.SignedBatch;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the signed batches of one round, many by one query, so that they reach the chain in time for the same block. */
final class SignedBatchReader {
    private static final Logger LOG = Logger.getLogger(SignedBatchReader.class.getName());
    private static final int READ_AHEAD_BATCHES_MAX = 50;
    private static final int READ_AHEAD_BATCH_BYTES_MAX = 16_384;

    /** Far shorter than the lease, after which another web node may have settled a batch. */
    private static final Duration READ_AHEAD_AGE_MAX = Duration.ofSeconds(1);

    /** A batch with the openings that its brand must get first. */
    record Parcel(
            SignedBatch batch, List<Statement> statements, OrganisationId tenant, List<CommitmentOpening> openings) {}

    private final Databases databases;
    private final Clock clock;
    private final OrganisationId from;
    private final List<OutboxRepository.Head> open;
    private final OrganisationKeyRepository organisationKeyRepository;
    private final CommitmentOpeningRepository commitmentOpeningRepository;
    private final OutboxRepository outboxRepository;
    private final Map<String, Parcel> byBatchId = new HashMap<>();
    private long readAt;
    private long lastIdRead;

    SignedBatchReader(
            OrganisationKeyRepository organisationKeyRepository,
            CommitmentOpeningRepository commitmentOpeningRepository,
            OutboxRepository outboxRepository,
            Databases databases,
            Clock clock,
            OrganisationId from,
            List<OutboxRepository.Head> open) {
        this.organisationKeyRepository = organisationKeyRepository;
        this.commitmentOpeningRepository = commitmentOpeningRepository;
        this.outboxRepository = outboxRepository;
        this.databases = databases;
        this.clock = clock;
        this.from = from;
        this.open = open;
    }

    /** Empty when the batch is no longer open. */
    Optional<Parcel> take(OutboxRepository.Head batch) {
        if (batch.id() > lastIdRead || clock.millis() - readAt > READ_AHEAD_AGE_MAX.toMillis()) {
            readAheadFrom(batch);
        }
        if (!byBatchId.containsKey(batch.batchId())) {
            byBatchId.putAll(databases.readOnly(from, () -> read(List.of(batch))));
        }
        return Optional.ofNullable(byBatchId.remove(batch.batchId()));
    }

    private void readAheadFrom(OutboxRepository.Head first) {
        List<OutboxRepository.Head> wanted = open.stream()
                .filter(head -> head.id() >= first.id() && head.isSigned())
                .limit(READ_AHEAD_BATCHES_MAX)
                .toList();
        readAt = clock.millis();
        lastIdRead = wanted.getLast().id();
        byBatchId.clear();
        try {
            byBatchId.putAll(databases.readOnly(from, () -> read(wanted)));
        } catch (RuntimeException e) {
            // a damaged batch must not hold up those before it, and fails again in its own turn
            LOG.log(Level.FINE, "reading ahead in an outbox failed; its batches are read one by one", e);
        }
    }

    private Map<String, Parcel> read(List<OutboxRepository.Head> wanted) {
        Map<String, SignedBatch> bytes = outboxRepository.bytes(wanted, READ_AHEAD_BATCH_BYTES_MAX).stream()
                .collect(Collectors.toMap(SignedBatch::batchId, batch -> batch));
        Map<String, Parcel> parcels = new HashMap<>();
        for (OutboxRepository.Head head : wanted) {
            SignedBatch batch = bytes.get(head.batchId());
            if (batch != null) {
                parcels.put(head.batchId(), parcel(head.partyId(), batch));
            }
        }
        return parcels;
    }

    private Parcel parcel(PartyId party, SignedBatch batch) {
        List<Statement> statements = batch.entries().stream()
                .map(entry -> LogEntry.parse(entry).statement())
                .toList();
        OrganisationId tenant = new OrganisationId(
                organisationKeyRepository.findPartyKey(party).orElseThrow().tenantId());
        return new Parcel(
                batch,
                statements,
                tenant,
                tenant.equals(from) ? List.of() : forTheBrand(commitmentOpeningRepository, statements));
    }

    /** The places, and the values for its packs. Other documents, such as the records of parts, have their own addressees. */
    private static List<CommitmentOpening> forTheBrand(
            CommitmentOpeningRepository commitmentOpeningRepository, List<Statement> statements) {
        List<EventDetails> details = statements.stream()
                .flatMap(statement ->
                        statement instanceof GoodsEventStatement event ? Stream.of(event.details()) : Stream.empty())
                .toList();
        List<String> places = details.stream()
                .flatMap(one -> one.place().flatMap(EventPlace::open).stream())
                .toList();
        List<String> documents =
                details.stream().flatMap(one -> one.doc().stream()).toList();
        return Stream.concat(
                        commitmentOpeningRepository.findAll(places).stream(),
                        commitmentOpeningRepository.findAll(documents).stream()
                                .filter(opening ->
                                        StepPackValuesDocument.of(opening).isPresent()))
                .toList();
    }
}
