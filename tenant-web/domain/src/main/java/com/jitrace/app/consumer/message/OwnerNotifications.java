package com.jitrace.app.consumer.message;

import com.jitrace.app.consumer.ownership.TakerReady;
import com.jitrace.app.consumer.service.ServiceRecorded;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.supply.recall.RecallCoverage;
import com.jitrace.app.sync.projection.EntryCertified;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.chain.entry.ItemName;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.hibernate.Session;

/** Turns a brand's events into messages to owners, and erases the contacts of an ownership that has ended. */
@ApplicationScoped
class OwnerNotifications implements Subscriber {
    private static final String ENTRY = "entry.";
    private static final String RECALL = ENTRY + "recall";
    private static final String NEW_KEY = ENTRY + "recover-notice";
    private static final String DISPUTE = ENTRY + "dispute";
    private static final Set<String> TYPES = Stream.concat(
                    Stream.of(RECALL, NEW_KEY, DISPUTE, TakerReady.TYPE, ServiceRecorded.TYPE, OwnersRecordsLost.TYPE),
                    OwnerContactRepository.ENDING_ACTS.stream().map(ENTRY::concat))
            .collect(Collectors.toUnmodifiableSet());

    private final Databases databases;
    private final ReadModelQueries readModelQueries;
    private final SendingOwnerMessages sending;

    @Inject
    OwnerNotifications(Databases databases, ReadModelQueries readModelQueries, SendingOwnerMessages sending) {
        this.databases = databases;
        this.readModelQueries = readModelQueries;
        this.sending = sending;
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
        return databases.of(brand, session -> {
            if (Sql.of("SELECT EXISTS (SELECT 1 FROM owner_contact)").number(session) == 0) {
                return Result.DONE;
            }
            // the read model may be in the middle of a rebuild
            if (event.type().startsWith(ENTRY)
                    && readModelQueries.cursor(session).height()
                            < event.as(EntryCertified.class).height()) {
                return Result.TRY_LATER;
            }
            react(session, event);
            return Result.DONE;
        });
    }

    private void react(Session session, StoredEvent event) {
        switch (event.type()) {
            case RECALL -> tellOfRecalls(session, event.as(EntryCertified.class).blockTime());
            case NEW_KEY ->
                event.as(EntryCertified.class)
                        .ranges()
                        .forEach(item -> tell(session, Topic.Kind.NEW_KEY, event.key(), item));
            case DISPUTE ->
                event.as(EntryCertified.class)
                        .ranges()
                        .forEach(item -> tell(session, Topic.Kind.DISPUTE, event.key(), item));
            case ServiceRecorded.TYPE ->
                tell(
                        session,
                        Topic.Kind.SERVICE,
                        event.key(),
                        event.as(ServiceRecorded.class).item());
            case OwnersRecordsLost.TYPE ->
                sending.add(
                        session,
                        new Topic(Topic.Kind.RESTORE, event.key()),
                        new OwnerContactRepository(session).audience(Sql.of("TRUE")));
            case TakerReady.TYPE -> {
                TakerReady ready = event.as(TakerReady.class);
                tell(session, Topic.Kind.TAKER_READY, Long.toString(ready.notAfter()), ready.item());
            }
            default ->
                event.as(EntryCertified.class)
                        .ranges()
                        .forEach(item -> new OwnerContactRepository(session).eraseOfFormerOwners(ItemName.parse(item)));
        }
    }

    private void tell(Session session, Topic.Kind kind, String topic, String item) {
        sending.add(
                session,
                new Topic(kind, topic),
                new OwnerContactRepository(session).audience(OwnerContactRepository.about(ItemName.parse(item))));
    }

    private void tellOfRecalls(Session session, long blockTime) {
        for (RecallCoverage recall : RecallCoverage.read(readModelQueries, session, flag -> flag.blockTime() == blockTime)) {
            sending.add(
                    session,
                    Topic.of(recall),
                    new OwnerContactRepository(session)
                            .audience(Sql.of("ref IN (?)", recall.items().keySet())).stream()
                                    .filter(target -> recall.covers(target.item()))
                                    .toList());
        }
    }
}
