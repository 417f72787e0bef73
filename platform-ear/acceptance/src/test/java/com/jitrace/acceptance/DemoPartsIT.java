package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.launcher.Platform;
import com.jitrace.launcher.process.Deadline;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** The demo must have parts for everything that the README suggests to try. */
public class DemoPartsIT {
    private static final Duration SEEDED_WITHIN = Duration.ofSeconds(180);

    @Test
    void partsWaitAtTheGateAreBuiltInAndAreTraced() throws Exception {
        Platform platform = SharedDemo.platform(Map.of("JITRACE_DEMO_PARTS", "true"));
        assertThat(Deadline.await(
                        SEEDED_WITHIN, () -> !codes(platform, "ASSEMBLED").isEmpty()))
                .as("parts are in the demo's file")
                .isTrue();
        Client clerk = Client.of(platform.url(), "brand-clerk");
        String gate = clerk.get("/api/v1/gates").asJsonArray().getJsonObject(0).getString("id");
        for (String arriving : codes(platform, "ARRIVING")) {
            String answer = clerk.tell("/api/v1/gates/" + gate + "/scans", "{\"code\":\"" + arriving + "\"}")
                    .body();
            assertThat(answer).contains("\"decision\":\"ACCEPT\"");
        }

        Client brand = Client.of(platform.url(), "brand-admin");
        List<String> stock = codes(platform, "IN_STOCK");
        String bottleAndCork = "[\"" + stock.get(0) + "\",\"" + stock.get(stock.size() - 1) + "\"]";
        brand.postFinal(
                "/api/v1/assemblies",
                "{\"item\":\"" + codes(platform, "TO_ASSEMBLE").get(0) + "\",\"parts\":" + bottleAndCork
                        + ",\"region\":\"FR-GES\"}");

        assertThat(brand.text(
                        "/api/v1/trace/back?of=" + codes(platform, "ASSEMBLED").get(0)))
                .contains("Magnum bottle", "Natural cork 49");
        assertThat(brand.text("/api/v1/trace/forward?of="
                        + codes(platform, "BUILT_IN").get(0)))
                .contains("Magnum Cuvée du Moulin 2019");
        assertThat(Web.get(links(platform, "ASSEMBLED").get(0) + "?lang=en").body())
                .contains("What is inside", "Natural cork 49");
    }

    private static List<String> codes(Platform platform, String state) {
        return values(platform, state, "serial");
    }

    private static List<String> links(Platform platform, String state) {
        return values(platform, state, "url");
    }

    private static List<String> values(Platform platform, String state, String field) {
        return Client.demo(platform.url()).getJsonArray("parts").getValuesAs(JsonObject.class).stream()
                .filter(part -> part.getString("state").equals(state))
                .map(part -> part.getString(field))
                .toList();
    }
}
