package com.jitrace.app.organisation.event;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.zxing.Result;
import com.jitrace.app.organisation.background.HeartbeatWorker;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkRunner;
import com.jitrace.app.organisation.background.WorkTurn;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.tenancy.WebNode;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestSessions;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("mysql")
public class EventDispatcherTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final OrganisationId BRAND =
            TestOrganisation.brand(APPLICATION, "Eventful").id();

    public record Happened(String type, String key, String words) implements DomainEvent {}

    private final Databases databases = APPLICATION.the(Databases.class);
    private final EventPublisher eventPublisher = APPLICATION.the(EventPublisher.class);
    private final EventLog eventLog = APPLICATION.the(EventLog.class);
    private final String type = "test." + UUID.randomUUID();
    private final List<String> delivered = new CopyOnWriteArrayList<>();
    private boolean repeatsSeveral;

    @Test
    void anEventIsDeliveredOnceAndNotAfterARollback() {
        publish("a", "b", "a");
        assertThatThrownBy(() -> databases.inTransaction(BRAND, () -> {
                    eventPublisher.publish(new Happened(type, "undone", ""));
                    throw new IllegalStateException("the fact failed");
                }))
                .hasMessage("the fact failed");
        deliver("1", event -> DomainEventListener.Result.DONE);
        deliver("2", event -> DomainEventListener.Result.DONE);
        assertThat(delivered).containsExactly("a", "b");
        assertThat(eventLog.after(BRAND, 0, Set.of(type), 1)
                        .getFirst()
                        .as(Happened.class)
                        .words())
                .isEqualTo("酒 \"?\" 🍷");
    }

    @Test
    void theEventsOfABlockKeepTheirKeysAndArePublishedOnce() {
        // a brand of its own, because this block is higher than those that the chain will make
        OrganisationId brand = TestOrganisation.brand(APPLICATION, "Far ahead").id();
        List<Happened> events = List.of(new Happened(type, "f0:1", ""), new Happened(type, "0a:0", ""));
        for (int round = 0; round < 2; round++) {
            databases.inTransaction(brand, () -> {
                eventPublisher.publishBlock(1L << 33, events);
                return true;
            });
        }
        assertThat(eventLog.after(brand, 0, Set.of(type), 9))
                .extracting(StoredEvent::key)
                .containsExactly("f0:1", "0a:0");
    }

    @Test
    void anEventThatCommitsAfterAYoungerOneIsNotSkipped() {
        databases.inTransaction(BRAND, () -> {
            eventPublisher.publish(new Happened(type, "slow", ""));
            return CompletableFuture.runAsync(() -> {
                        publish("fast");
                        deliver("1", event -> DomainEventListener.Result.DONE);
                    })
                    .thenApply(nothing -> true)
                    .join();
        });
        deliver("1", event -> DomainEventListener.Result.DONE);
        assertThat(delivered).containsExactly("fast", "slow");
    }

    @Test
    void aFailedEventHoldsUpNoOtherAndIsTriedAgainAfterLongerPauses() {
        Function<StoredEvent, DomainEventListener.Result> failing = event -> {
            if (event.key().equals("bad")) {
                throw new IllegalStateException("planted");
            }
            return DomainEventListener.Result.DONE;
        };
        publish("bad", "good");
        for (int second = 0; second < 3; second++) {
            deliver("1", failing);
            APPLICATION.clock().move(ListenerSubscription.BACKOFF.shortest());
        }
        assertThat(delivered).containsExactly("bad", "good", "bad");
        deliver("1", event -> DomainEventListener.Result.DONE);
        APPLICATION.clock().move(ListenerSubscription.BACKOFF.longest());
        deliver("1", failing);
        assertThat(delivered).containsExactly("bad", "good", "bad", "bad");
    }

    @ParameterizedTest
    @CsvSource({"false, c", "true, b c"})
    void afterACrashSeveralEventsComeAgainOnlyIfTheSubscriberAgrees(boolean agrees, String again) {
        repeatsSeveral = agrees;
        publish("later", "b", "c");
        assertThatThrownBy(() -> deliver("1", event -> switch (event.key()) {
                    case "later" -> DomainEventListener.Result.TRY_LATER;
                    case "c" -> throw new VerifyError("the node is gone");
                    default -> DomainEventListener.Result.DONE;
                }))
                .hasMessage("the node is gone");
        delivered.clear();

        APPLICATION.clock().move(ListenerSubscription.BACKOFF.shortest());
        deliver("1", event -> DomainEventListener.Result.DONE);

        assertThat(String.join(" ", delivered)).isEqualTo(again + " later");
    }

    @Test
    void anotherNodeTakesOverWhenTheLeaseOfACrashedOneEnds() {
        publish("a");
        assertThatThrownBy(() -> deliver("1", event -> {
                    throw new VerifyError("the node is gone");
                }))
                .hasMessage("the node is gone");
        deliver("2", event -> DomainEventListener.Result.DONE);
        assertThat(delivered).containsExactly("a");
        APPLICATION.clock().move(WorkKind.EVENTS.lease().plusSeconds(1));
        deliver("2", event -> DomainEventListener.Result.DONE);
        deliver("1", event -> DomainEventListener.Result.DONE);
        assertThat(delivered).containsExactly("a", "a");
    }

    @Test
    void notifiersGoOnAtTheCursorsThatReleasedVersionsStored() {
        assertThat(APPLICATION.the(EventListenerRegistry.class).all())
                .map(DomainEventListener::name)
                .doesNotHaveDuplicates()
                .contains(
                        "alert-notifications",
                        "approval-notifications",
                        "case-notifications",
                        "customer-notifications",
                        "validator-notifications",
                        "despatch-notifications",
                        "dispute-notifications",
                        "job-notifications",
                        "own-key-notifications",
                        "owner-messages",
                        "pack-findings",
                        "part-code-notifications",
                        "part-order-notifications",
                        "print-notifications",
                        "quality-notifications",
                        "refusal-notifications",
                        "restore-notifications",
                        "revocation-notifications",
                        "route-notifications",
                        "webhook-notifications");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTurnEndsWhenItsBudgetIsUsedUpAndTheNextGoesOnThere(boolean agrees) {
        repeatsSeveral = agrees;
        publish("a", "b", "c");

        deliver("1", event -> {
            APPLICATION.clock().move(Duration.ofSeconds(1));
            return DomainEventListener.Result.DONE;
        });

        assertThat(delivered).containsExactly("a", "b");

        deliver("1", event -> DomainEventListener.Result.DONE);
        assertThat(delivered).containsExactly("a", "b", "c");
    }

    @Test
    void theBacklogOfOneSubscriberHidesNoEventOfAnother() {
        publish(IntStream.rangeClosed(0, EventListenerRegistry.EVENTS_PER_QUERY_MAX)
                .mapToObj(String::valueOf)
                .toArray(String[]::new));
        databases.inTransaction(BRAND, () -> {
            eventPublisher.publish(new Happened(type + ".new", "a", ""));
            eventPublisher.publish(new Happened(type + ".had", "a", ""));
            return true;
        });
        Map<String, Long> cursors = Map.of(type + ".had", eventLog.lastNumber(BRAND));
        List<DomainEventListener> all = Stream.of(type, type + ".had", type + ".new", type + ".no")
                .<DomainEventListener>map(
                        name -> new Recorder(name, false, delivered, event -> DomainEventListener.Result.DONE))
                .toList();

        List<String> due = databases.readOnly(
                BRAND, () -> APPLICATION.the(DomainEventRepository.class).withNewEvents(cursors, all));

        assertThat(due).containsExactly(type, type + ".new");
    }

    @Test
    void oldEventsAreForgotten() {
        publish("old", "young");
        eventLog.numberNewEvents(BRAND);
        TestSessions.inTransaction(BRAND, session -> {
            Sql.of(
                            "UPDATE domain_event SET happened_at = happened_at - ? WHERE type = ? AND event_key = 'old'",
                            EventLog.KEPT.toMillis() + 1,
                            type)
                    .execute(session);
            return true;
        });
        eventLog.forgetOldEvents(BRAND);
        assertThat(eventLog.after(BRAND, 0, Set.of(type), 9))
                .extracting(StoredEvent::key)
                .containsExactly("young");
    }

    private void publish(String... keys) {
        databases.inTransaction(BRAND, () -> {
            List.of(keys).forEach(key -> eventPublisher.publish(new Happened(type, key, "酒 \"?\" 🍷")));
            return true;
        });
    }

    private void deliver(String node, Function<StoredEvent, DomainEventListener.Result> handling) {
        eventLog.numberNewEvents(BRAND);
        new EventDispatcher(
                        databases,
                        APPLICATION.the(DomainEventRepository.class),
                        APPLICATION.the(EventListenerRegistry.class),
                        new WebNode(node.repeat(32)),
                        APPLICATION.clock(),
                        APPLICATION.the(WorkRunner.class),
                        APPLICATION.the(EventCursorRepository.class),
                        eventLog,
                        APPLICATION.the(HeartbeatWorker.class))
                .deliver(
                        new WorkTurn(BRAND, APPLICATION.clock()),
                        new Recorder(type, repeatsSeveral, delivered, handling));
    }

    private record Recorder(
            String name, boolean repeatsSeveral, List<String> delivered, Function<StoredEvent, Result> handling)
            implements DomainEventListener {
        @Override
        public Set<String> types() {
            return Set.of(name);
        }

        @Override
        public boolean mayRepeatLater(StoredEvent event) {
            return repeatsSeveral;
        }

        @Override
        public Result handle(OrganisationId organisation, StoredEvent event) {
            delivered.add(event.key());
            return handling.apply(event);
        }
    }
}
