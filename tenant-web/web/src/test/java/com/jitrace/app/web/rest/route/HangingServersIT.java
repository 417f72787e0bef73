package com.jitrace.app.web.rest.route;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.exchange.webhook.WebhookForm;
import com.jitrace.app.exchange.webhook.WebhookService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkRunner;
import com.jitrace.app.organisation.event.DomainEvent;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.outbox.OutboxSender;
import com.jitrace.app.sync.projection.Projector;
import com.jitrace.app.testing.DatabaseOutage;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestReceiver;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One brand and its partners have enough hanging routes and webhooks to take every thread, and one partner's database is down. */
@Tag("deep-rest")
public class HangingServersIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final int HANGING_PARTNERS = 7;

    /** The share of a brand with its partners: eight webhooks, and three routes with the smallest heap. */
    private static final int HANGING_CALLS_MIN = 11;

    public record Ping(String type, String key) implements DomainEvent {}

    private final TestBrand brand = TestBrand.fresh("Hanging");
    private final WorkRunner runner = APPLICATION.the(WorkRunner.class);
    private final TestReceiver hanging = new TestReceiver();
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private final List<Thread> threads = new ArrayList<>();
    private final List<Runnable> deletions = new ArrayList<>();

    @AfterEach
    void stop() throws InterruptedException {
        try (hanging) {
            deletions.forEach(Runnable::run);
        } finally {
            released.complete(true);
        }
        while (Stream.of(WorkKind.ROUTES, WorkKind.WEBHOOKS)
                .map(runner::metrics)
                .anyMatch(work -> !threads.isEmpty() && work.running() + work.waiting() > 0)) {
            Thread.onSpinWait();
        }
        for (Thread thread : threads) {
            thread.interrupt();
            thread.join();
        }
    }

    @Test
    void anotherBrandsWebhookAndThisBrandsRecallAndRevocationGoThrough() throws Exception {
        List<TestPartner> partners = Stream.generate(() -> brand.newPartner("Slow"))
                .limit(HANGING_PARTNERS)
                .toList();
        TestPartner down = partners.getLast();
        TestPartner dismissed = partners.getFirst();
        down.authorise(TestPartner.scope("receive"));
        dismissed.authorise(TestPartner.scope("sell"));
        Batch wine = brand.released(brand.product("Riesling"), 6);
        String pallet = brand.admin
                .record("packings", wine.all().and("sscc", "340123450000000000"))
                .getString("unit");
        TestOrganisation other = TestOrganisation.brand(APPLICATION, "Bystander");
        hangRoutesAndWebhooks(partners);
        brand.admin
                .post("shipments", Body.of("unit", pallet).and("to", down.party))
                .expect(202);

        try (DatabaseOutage outage = new DatabaseOutage(down.organisation.id())) {
            recallAndRevoke(wine, dismissed);

            assertThat(newestRecords()).containsExactly("revoke FINAL", "recall FINAL", "ship WAITING");
            assertThat(wine.state(0)).isEqualTo("RECALLED");
            assertThat(runner.metrics(WorkKind.WEBHOOKS).running())
                    .as("hanging webhooks")
                    .isLessThan(WorkKind.WEBHOOKS.threads());
            assertGetsWebhook(other);
        } finally {
            APPLICATION.clock().move(Duration.ofSeconds(30));
            APPLICATION.settle();
        }
        assertThat(newestRecords()).contains("ship FINAL");
        down.distributor.record("receipts", Body.of("unit", pallet).in(TestPartner.REGION));
    }

    private void hangRoutesAndWebhooks(List<TestPartner> partners) throws InterruptedException {
        CountDownLatch called = new CountDownLatch(HANGING_CALLS_MIN);
        hanging.answerBy(exchange -> {
            called.countDown();
            released.join();
        });
        connectToHangingServer(brand.organisation, Role.BRAND_ADMIN);
        partners.forEach(partner -> connectToHangingServer(partner.organisation, Role.DISTRIBUTOR));
        runner.start((name, work) -> {
            if (name.startsWith(WorkKind.ROUTES.label()) || name.startsWith(WorkKind.WEBHOOKS.label())) {
                threads.add(Thread.ofPlatform().name(name).start(work));
            }
        });
        called.await();
    }

    private void connectToHangingServer(TestOrganisation organisation, Role role) {
        deletions.add(TestRoute.of(
                ApiClient.of(organisation.person(role)),
                "odoo",
                "HTTP",
                Body.of("address", hanging.url()).and("database", "shop").and("api-key", "k1"))::close);
        addWebhook(organisation, role, hanging);
        addWebhook(organisation, role, hanging);
        ping(organisation);
    }

    private void recallAndRevoke(Batch wine, TestPartner dismissed) {
        String approval = brand.admin
                .post(
                        "recalls",
                        Body.of("batch", wine.ref()).and("reason", "Glass").and("remedy", "Bring it back"))
                .expect(202)
                .object()
                .getString("approval");
        TestBrand.decide(brand.secondAdmin, approval);
        brand.admin.list("partners/authorisations").stream()
                .filter(one -> one.getString("to").equals(dismissed.party))
                .forEach(one -> brand.admin
                        .send("DELETE", "partners/authorisations/" + one.getString("id"))
                        .expect(202));
        APPLICATION.the(OutboxSender.class).round(brand.organisation.id());
        APPLICATION.certify();
        APPLICATION.the(Projector.class).round();
    }

    private void assertGetsWebhook(TestOrganisation other) throws InterruptedException {
        try (TestReceiver receiver = new TestReceiver()) {
            CountDownLatch called = new CountDownLatch(1);
            receiver.answerBy(exchange -> {
                exchange.sendResponseHeaders(204, -1);
                called.countDown();
            });
            addWebhook(other, Role.BRAND_ADMIN, receiver);
            ping(other);
            // a node learns of a new webhook in its first turn, which may be running
            runner.wake(WorkKind.WEBHOOKS, other.id());
            called.await();
            assertThat(receiver.take())
                    .singleElement()
                    .matches(call -> call.body().contains("alert.ping"));
        }
    }

    private void addWebhook(TestOrganisation organisation, Role role, TestReceiver receiver) {
        WebhookService webhookService = APPLICATION.the(WebhookService.class);
        var added = (WebhookService.Added) organisation.as(
                role, () -> webhookService.add(new WebhookForm("", receiver.url(), List.of("alert.*"))));
        deletions.add(() -> organisation.as(role, () -> webhookService.delete(added.id())));
    }

    private static void ping(TestOrganisation organisation) {
        APPLICATION.the(Databases.class).inTransaction(organisation.id(), () -> {
            APPLICATION.the(EventPublisher.class).publish(new Ping("alert.ping", "1"));
            return true;
        });
    }

    private List<String> newestRecords() {
        return APPLICATION.the(Outbox.class).newest(brand.organisation.id(), 3).stream()
                .map(row -> row.subject() + " " + row.state())
                .toList();
    }
}
