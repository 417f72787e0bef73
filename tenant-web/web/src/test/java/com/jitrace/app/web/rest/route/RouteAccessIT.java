package com.jitrace.app.web.rest.route;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestReceiver;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A route is its organisation's alone, keeps its secrets, and works no longer than its key. */
class RouteAccessIT {
    private static final TestBrand BRAND = TestBrand.shared();
    private static final Body HOOK = Body.of("hook-secret", TestRoute.SECRET);

    @Test
    void noOtherOrganisationReachesARouteOrUsesItsKey() {
        ApiClient stranger = BRAND.partner().distributor;
        try (TestRoute route = TestRoute.of(BRAND.admin, "tables-in", "HOOK", HOOK)) {
            String path = "routes/" + route.id();
            assertThat(List.of(
                            stranger.get(path),
                            stranger.get(path + "/receipts"),
                            stranger.send("POST", path + "/runs"),
                            stranger.send("POST", path + "/pauses"),
                            stranger.send("DELETE", path),
                            route.hook("wrong", "text/csv", "code")))
                    .extracting(Reply::status)
                    .containsOnly(404);
            assertThat(stranger.get("routes").expect(200).text()).doesNotContain(route.id());
            Body form = TestRoute.form("tables-in", "HOOK", HOOK);
            assertThat(stranger.post("routes", form.and("id", route.id())).faults())
                    .containsExactly("routes.gone");
            assertThat(BRAND.secondAdmin
                            .post("routes", form.and("key", route.read().getString("key")))
                            .faults())
                    .containsExactly("routes.form.key");
            BRAND.user.get(path).expect(403);
        }
    }

    @Test
    void aRouteFollowsTheRotationOfItsKeyAndStopsWithItOrWhenItIsPaused() {
        try (TestRoute route = TestRoute.of(BRAND.admin, "tables-in", "HOOK", HOOK)) {
            BRAND.admin.send("POST", "routes/" + route.id() + "/pauses").expect(204);
            assertThat(route.hook(TestRoute.SECRET, "text/csv", "code").problem(503))
                    .isEqualTo("ROUTE_UNAVAILABLE");

            String first = "people/keys/" + route.read().getString("key");
            BRAND.admin.post(first + "/rotations", Body.EMPTY).expect(201);
            BRAND.admin.send("DELETE", first).expect(204);
            assertThat(route.run()).isEmpty();

            BRAND.admin
                    .send("DELETE", "people/keys/" + route.read().getString("key"))
                    .expect(204);
            assertThat(route.run()).containsExactly("routes.key-ended");
            route.hook(TestRoute.SECRET, "text/csv", "code").expect(503);
            assertThat(route.receipts()).isEmpty();
        }
    }

    @Test
    void aSecretIsNeitherShownNorStoredPlainNorKeptForAnotherAddress() {
        try (TestReceiver shop = new TestReceiver();
                TestRoute route = TestRoute.of(
                        BRAND.admin,
                        "vendure",
                        "HTTP",
                        Body.of("address", shop.url()).and("api-key", TestRoute.SECRET))) {
            assertThat(route.read().toString()).doesNotContain(TestRoute.SECRET);
            assertThat(TestSessions.inTransaction(
                                    BRAND.organisation.id(),
                                    Sql.of("SELECT CONCAT(settings, wrapped_key) FROM route")::texts)
                            .toString())
                    .contains(shop.url())
                    .doesNotContain(TestRoute.SECRET);
            assertThat(route.change(Body.of("address", shop.url() + "/other")).faultsWithSubjects())
                    .containsExactly("api-key routes.form.missing");
        }
    }

    @Test
    void aFormGetsAllItsFaults() {
        Body settings = Body.of("address", "no address")
                .and("api-key", "a\nb")
                .and("since", "2027-02-30")
                .and("products", "A = 123")
                .and("colour", "red");
        assertThat(BRAND.admin
                        .post(
                                "routes",
                                TestRoute.form("vendure", "HTTP", settings).and("everyMinutes", 0))
                        .faults())
                .containsExactlyInAnyOrder(
                        "outbound.malformed",
                        "routes.form.line",
                        "routes.form.day",
                        "routes.form.pair",
                        "routes.form.unknown",
                        "routes.form.minutes");
        assertThat(BRAND.admin
                        .post("routes", TestRoute.form("vendure", "FOLDER", Body.EMPTY))
                        .faults())
                .containsExactly("routes.form.kind");
        assertThat(BRAND.admin.get("routes/kinds").expect(200).text())
                .contains("Tryton")
                .doesNotContain("routes.");
    }
}
