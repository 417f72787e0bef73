package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.sync.outbox.OutboxSender;
import com.jitrace.app.sync.projection.Projector;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import com.jitrace.launcher.process.DeadlinePoller;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** What is final for one organisation is seen by the next request of the other, whose read model follows only when that request waits for it. */
class FinalForBothIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.shared();
    private static final TestPartner SHOP = BRAND.partner();

    private final Batch tea = BRAND.released(BRAND.product("Tea"), 1);

    @Test
    void theReceiverExpectsAShipmentThatIsFinal() {
        finalOnlyFor(BRAND.organisation, BRAND.admin, "shipments", tea.all().and("to", SHOP.party));

        Reply compared = beforeProjection(() -> SHOP.distributor.post("receipts/comparisons", Body.codes(tea.code(0))));

        assertThat(compared.expect(200).object().getInt("there"))
                .as(compared.text())
                .isOne();
    }

    @Test
    void aSaleThatIsFinalGetsItsReceiptCode() {
        SHOP.holds(tea.all());
        finalOnlyFor(SHOP.organisation, SHOP.distributor, "sales", tea.all().in(TestPartner.REGION));

        beforeProjection(() -> SHOP.distributor.post("receipt-codes", Body.of("code", tea.code(0))))
                .expect(200);
    }

    @Test
    void aTillDoesNotWaitForItsOwnSales() {
        SHOP.holds(tea.all());
        String sale = certified(
                SHOP.organisation, SHOP.distributor, "sales", tea.all().in(TestPartner.REGION));
        APPLICATION.the(Projector.class).follow(BRAND.organisation.id());

        assertThat(beforeProjection(() -> SHOP.distributor.get(sale)).object().getString("state"))
                .isEqualTo("WAITING");
    }

    private static void finalOnlyFor(TestOrganisation sender, ApiClient client, String path, Body goods) {
        String submission = certified(sender, client, path, goods);
        APPLICATION.the(Projector.class).follow(sender.id());
        assertThat(client.read(submission).getString("state")).isEqualTo("FINAL");
    }

    /** Returns the path of the submission. */
    private static String certified(TestOrganisation sender, ApiClient client, String path, Body goods) {
        JsonObject accepted = client.post(path, goods).expect(202).object();
        APPLICATION.the(OutboxSender.class).round(sender.id());
        APPLICATION.certify();
        return "submissions/" + accepted.getJsonArray("submissions").getFirst();
    }

    private static Reply beforeProjection(Supplier<Reply> request) {
        CompletableFuture<Reply> reply = CompletableFuture.supplyAsync(request);
        assertThat(DeadlinePoller.await(Duration.ofMinutes(1), () -> reply.isDone() || aRequestWaits()))
                .isTrue();
        APPLICATION.the(Projector.class).round();
        return reply.join();
    }

    private static boolean aRequestWaits() {
        return Thread.getAllStackTraces().values().stream()
                .map(Arrays::toString)
                .anyMatch(stack -> stack.contains("ProjectionBarrier.await") && stack.contains("Object.wait"));
    }
}
