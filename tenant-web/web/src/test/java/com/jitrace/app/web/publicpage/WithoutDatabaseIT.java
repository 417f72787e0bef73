package com.jitrace.app.web.publicpage;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.testing.DatabaseOutage;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.HostReply;
import com.jitrace.app.web.testing.TestBrand;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

class WithoutDatabaseIT {
    private final TestApplication application = TestApplication.running();
    private final TestBrand brand = TestBrand.shared();

    @Test
    void recallsAreToldAndOtherPagesAskToComeAgain() throws Exception {
        String product = brand.product("Checked in an outage");
        Batch whole = brand.released(product, 1);
        Batch some = brand.released(product, 2);
        for (Body goods : List.of(Body.of("batch", whole.ref()), some.items(0, 0))) {
            brand.approved("recalls", goods.and("reason", "It may burst").and("remedy", "Bring it back"));
        }
        application.settleAndPublish();
        application.forgetCaches();
        assertThat(some.state(1)).isEqualTo("OPEN");
        application.clock().move(Duration.ofSeconds(2));

        try (DatabaseOutage outage = new DatabaseOutage(brand.organisation.id())) {
            for (Batch recalled : List.of(whole, some)) {
                HostReply page = HostReply.get("/01/" + recalled.gtin() + "/21/" + recalled.code(0));
                assertThat(page.status()).isEqualTo(200);
                assertThat(page.text()).contains("verdict red", "Ask the seller or " + brand.organisation.name());
                assertThat(recalled.state(0)).isEqualTo("RECALLED");
            }
            HostReply sound = HostReply.get("/c/" + some.code(1));
            assertThat(sound.status()).isEqualTo(503);
            assertThat(sound.text()).contains("Retry-After: ", "We cannot check right now", ">Try again</a>");
            assertThat(some.state(1)).isEqualTo("UNAVAILABLE");
            assertThat(ApiClient.VISITOR
                            .get("items/" + some.gtin() + "/" + some.code(1) + "/owner")
                            .problem(503))
                    .isEqualTo("DATABASE");
        }
        assertThat(some.state(1)).isEqualTo("OPEN");
    }
}
