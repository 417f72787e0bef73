package com.jitrace.app.consumer.message;

import com.jitrace.app.consumer.ownership.NextOwnerAcceptedEvent;
import com.jitrace.app.consumer.service.ServiceBookEntryAddedEvent;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.supply.recall.RecallCoverage;
import com.jitrace.app.supply.recall.RecallQueries;
import com.jitrace.app.sync.projection.EntryCertifiedEvent;
import com.jitrace.app.sync.readmodel.OwnerHistoryQueries;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.chain.entry.ItemReference;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Turns a brand's events into messages to owners, and erases the contacts of an ownership that has ended. */
@ApplicationScoped
class OwnerNotifications implements DomainEventListener {
    private static final String ENTRY = "entry.";
    private static final String RECALL = ENTRY + "recall";
    private static final String NEW_KEY = ENTRY + "recover-notice";
    private static final String DISPUTE = ENTRY + "dispute";
    private static final Set<String> TYPES = Stream.concat(
                    Stream.of(
                            RECALL,
                            NEW_KEY,
                            DISPUTE,
                            NextOwnerAcceptedEvent.TYPE,
                            ServiceBookEntryAddedEvent.TYPE,
                            OwnersRecordsLostEvent.TYPE),
                    OwnerHistoryQueries.ENDING_ACTS.stream().map(ENTRY::concat))
            .collect(Collectors.toUnmodifiableSet());

    private final Databases databases;
    private final ReadModelQueries readModelQueries;
    private final OwnerMessageWorker ownerMessageWorker;
    private final OwnerContactRepository ownerContactRepository;
    private final RecallQueries recallQueries;

    @Inject
    OwnerNotifications(
            Databases databases,
            ReadModelQueries readModelQueries,
            OwnerMessageWorker ownerMessageWorker,
            OwnerContactRepository ownerContactRepository,
            RecallQueries recallQueries) {
        this.databases = databases;
        this.readModelQueries = readModelQueries;
        this.ownerMessageWorker = ownerMessageWorker;
        this.ownerContactRepository = ownerContactRepository;
        this.recallQueries = recallQueries;
    }

    @Override
    public String name() {
        return "owner-messages";
    }

    @Override
    public Set<String> types() {
        return TYPES;
    }

    @Override
    public Result handle(OrganisationId brand, StoredEvent event) {
        return databases.inTransaction(brand, () -> {
            if (ownerContactRepository.isEmpty()) {
                return Result.DONE;
            }
            // the read model may be in the middle of a rebuild
            if (event.type().startsWith(ENTRY)
                    && readModelQueries.cursor().height()
                            < event.as(EntryCertifiedEvent.class).height()) {
                return Result.TRY_LATER;
            }
            react(event);
            return Result.DONE;
        });
    }

    private void react(StoredEvent event) {
        switch (event.type()) {
            case RECALL -> tellOfRecalls(event.as(EntryCertifiedEvent.class).blockTime());
            case NEW_KEY ->
                event.as(EntryCertifiedEvent.class)
                        .ranges()
                        .forEach(item -> tell(OwnerMessageTopic.Kind.NEW_KEY, event.key(), item));
            case DISPUTE ->
                event.as(EntryCertifiedEvent.class)
                        .ranges()
                        .forEach(item -> tell(OwnerMessageTopic.Kind.DISPUTE, event.key(), item));
            case ServiceBookEntryAddedEvent.TYPE ->
                tell(
                        OwnerMessageTopic.Kind.SERVICE,
                        event.key(),
                        event.as(ServiceBookEntryAddedEvent.class).item());
            case OwnersRecordsLostEvent.TYPE ->
                ownerMessageWorker.add(
                        new OwnerMessageTopic(OwnerMessageTopic.Kind.RESTORE, event.key()),
                        ownerContactRepository.everyone());
            case NextOwnerAcceptedEvent.TYPE -> {
                NextOwnerAcceptedEvent ready = event.as(NextOwnerAcceptedEvent.class);
                tell(OwnerMessageTopic.Kind.TAKER_READY, Long.toString(ready.notAfter()), ready.item());
            }
            default ->
                event.as(EntryCertifiedEvent.class)
                        .ranges()
                        .forEach(item -> ownerContactRepository.eraseOfFormerOwners(ItemReference.parse(item)));
        }
    }

    private void tell(OwnerMessageTopic.Kind kind, String topic, String item) {
        ownerMessageWorker.add(
                new OwnerMessageTopic(kind, topic), ownerContactRepository.audienceOfItem(ItemReference.parse(item)));
    }

    private void tellOfRecalls(long blockTime) {
        for (RecallCoverage recall : recallQueries.coverages(flag -> flag.blockTime() == blockTime)) {
            ownerMessageWorker.add(
                    OwnerMessageTopic.of(recall),
                    ownerContactRepository.audienceOfBatches(recall.items().keySet()).stream()
                            .filter(target -> recall.covers(target.item()))
                            .toList());
        }
    }
}
