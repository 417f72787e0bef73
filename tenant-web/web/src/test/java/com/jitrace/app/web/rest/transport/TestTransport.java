package com.jitrace.app.web.rest.transport;

import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import java.time.Duration;
import java.util.List;

/** New goods of a brand on their way to its partner. */
record TestTransport(Batch goods, String id) {
    static final TestApplication APPLICATION = TestApplication.running();

    static TestTransport open(TestBrand brand, TestPartner receiver, Body forwarding) {
        Batch goods = brand.released(brand.product("Motor"), 3);
        receiver.expects(goods.all().and("advice", Body.of("despatch", goods.ref())));
        return new TestTransport(
                goods,
                brand.admin
                        .post("transports", forwarding.and("despatch", goods.ref()))
                        .expect(200)
                        .object()
                        .getJsonArray("ids")
                        .getString(0));
    }

    static Body point(double latitude, double longitude, int minutesAgo) {
        return Body.of("latitude", latitude)
                .and("longitude", longitude)
                .and(
                        "at",
                        APPLICATION.clock().millis()
                                - Duration.ofMinutes(minutesAgo).toMillis());
    }

    static Reply drive(String link, Body... points) {
        return ApiClient.VISITOR.post("driver-waypoints", Body.of("link", link).and("points", List.of(points)));
    }

    /** Lets the new points be sent to the chain, and their note be found there. */
    static void anchor() {
        for (int minutes : List.of(15, 1)) {
            APPLICATION.clock().move(Duration.ofMinutes(minutes));
            APPLICATION.upkeep();
            APPLICATION.settleAndPublish();
        }
    }

    String path() {
        return "transports/" + id;
    }

    Reply add(ApiClient client, Body... points) {
        return client.post(path() + "/waypoints", Body.of("points", List.of(points)));
    }

    String link(ApiClient client) {
        return client.send("POST", path() + "/links")
                .expect(200)
                .object()
                .getString("url")
                .replaceFirst(".*/", "");
    }
}
