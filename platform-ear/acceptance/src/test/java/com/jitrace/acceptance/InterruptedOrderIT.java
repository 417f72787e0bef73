package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.launcher.RunningPlatform;
import com.jitrace.launcher.process.DeadlinePoller;
import jakarta.json.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The product is stopped while it computes the codes of an order. */
@Tag("deep-installation")
class InterruptedOrderIT {
    /** The most in one order, so that the job lasts longer than the stop. */
    private static final int ORDERED = 1_000_000;

    private static final Map<String, String> DEMO = Map.of("JITRACE_DEMO", "true");

    @Test
    void anOrderGoesOnAfterTheNextStartAndBecomesFinal() throws IOException {
        Path home = Running.newHome("interrupted-order");
        JsonObject ordered;
        try (RunningPlatform platform = Running.start(home, DEMO)) {
            grantLicence(platform.url());
            Client admin = Client.of(platform.url(), "brand-admin");
            String product =
                    admin.get("/api/v1/products").asJsonArray().getJsonObject(0).getString("id");
            String order = "{\"product\":\"" + product + "\",\"count\":" + ORDERED + "}";
            // the brand's read model has the licence a moment after the operators'
            assertThat(DeadlinePoller.await(
                            Duration.ofMinutes(2),
                            () -> admin.tell("/api/v1/batches", order).statusCode() == 202))
                    .isTrue();
            ordered = admin.get("/api/v1/batches").asJsonArray().getJsonObject(0);
            assertThat(ordered.getInt("count")).isEqualTo(ORDERED);
            String job = "/api/v1/jobs/" + ordered.getString("job");
            assertThat(DeadlinePoller.await(
                            Duration.ofMinutes(2),
                            () -> admin.get(job)
                                    .asJsonObject()
                                    .getString("state")
                                    .equals("RUNNING")))
                    .isTrue();
        }
        try (RunningPlatform again = Running.start(home, DEMO)) {
            Client admin = Client.of(again.url(), "brand-admin");
            JsonObject job = admin.job(ordered.getString("job"));
            assertThat(job.getString("state")).as(job.toString()).isEqualTo("DONE");
            JsonObject batch =
                    admin.get("/api/v1/batches/" + ordered.getString("ref")).asJsonObject();
            assertThat(admin.outcome(String.valueOf(batch.get("submission"))).getString("state"))
                    .isEqualTo("FINAL");
        }
    }

    private static void grantLicence(String url) {
        Client operator = Client.of(url, "operator");
        String brand = Client.row(operator.get("/api/v1/organisations"), "name", "Domaine du Moulin")
                .getString("id");
        long until = System.currentTimeMillis() + Duration.ofDays(1).toMillis();
        String proposal = operator.post(
                        "/api/v1/organisations/" + brand + "/licences",
                        "{\"codes\":" + ORDERED + ",\"until\":" + until + "}")
                .getString("proposal");
        operator.awaitFinal(Client.of(url, "operator-2").post("/api/v1/proposals/" + proposal + "/approvals", "{}"));
    }
}
