package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.PublicEventTypes;
import com.jitrace.app.organisation.site.SiteService;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestReceiver;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.ApiDescription;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** A name that matches nothing, and a time that could be in any zone, are refused. */
class MeaningOfRequestsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final ZoneId SHANGHAI = ZoneId.of("Asia/Shanghai");

    @Test
    void anUnknownTypeIsNamed() {
        ApiClient admin = TestBrand.shared().admin;
        try (TestReceiver receiver = new TestReceiver()) {
            Body webhook = Body.of("url", receiver.url());
            Map.of(
                            "alert.raisd",
                                    admin.post("webhooks", webhook.and("types", List.of("entry.sell", "alert.raisd"))),
                            "alerts.*", admin.post("webhooks", webhook.and("types", List.of("alerts.*"))),
                            "entry.sel", admin.get("events?type=entry.sel"),
                            "SIGNIN", admin.get("people/security-log?kind=SIGNIN"))
                    .forEach((name, reply) ->
                            assertThat(reply.expect(400).text()).contains(name));
        }
    }

    @Test
    void theReferenceListsExactlyTheTypesThatCanBeAskedFor() {
        String reference = ApiDescription.BUILT
                .json()
                .getValue("/paths/~1api~1v1~1events/get/description")
                .toString();

        assertThat(Pattern.compile("`([a-z-]+\\.[a-z-]+)`")
                        .matcher(reference)
                        .results()
                        .map(type -> type.group(1))
                        .filter(type -> !type.startsWith("entry.")))
                .hasSameElementsAs(PublicEventTypes.all().stream()
                        .filter(type -> !type.startsWith("entry."))
                        .toList());
    }

    @Test
    void aTimeWithoutAnOffsetNeedsTheOrganisationsZone() {
        TestBrand brand = TestBrand.fresh("No zone");
        Batch tea = brand.released(brand.product("Tea"), 3);
        brand.partner().expects(tea.items(2, 2).and("advice", Body.of("despatch", tea.ref())));
        String waypoints = "transports/"
                + brand.admin
                        .post("transports", Body.of("despatch", tea.ref()))
                        .expect(200)
                        .object()
                        .getJsonArray("ids")
                        .getString(0)
                + "/waypoints";
        Instant at = APPLICATION.clock().instant().minus(Duration.ofHours(10)).truncatedTo(ChronoUnit.MINUTES);
        String local = LocalDateTime.ofInstant(at, SHANGHAI).toString();
        Body sale = Body.codes(tea.code(0)).in("CN-GD").and("at", local);
        Body points = Body.of(
                "points",
                List.of(Body.of("latitude", 39.9).and("longitude", 116.4).and("at", local)));

        assertThat(brand.admin.post("sales", sale).problem(400)).isEqualTo("TIME_ZONE");
        assertThat(brand.admin
                        .csv("imports?act=sell", "code,region,time", tea.code(1) + ",CN-GD," + local)
                        .text())
                .contains("TIME_ZONE");
        assertThat(brand.admin.post(waypoints, points).text()).contains("waypoint.no-offset");
        String link = brand.admin
                .post(waypoints.replace("waypoints", "links"), Body.EMPTY)
                .object()
                .getString("url")
                .replaceAll(".*[/#]", "");
        Instant later = at.plus(Duration.ofMinutes(5));
        Body ofDriver = Body.of("link", link)
                .and(
                        "points",
                        List.of(Body.of("latitude", 39.9)
                                .and("longitude", 116.4)
                                .and(
                                        "at",
                                        LocalDateTime.ofInstant(later, SHANGHAI).toString())));
        assertThat(ApiClient.VISITOR.post("driver-waypoints", ofDriver).text()).contains("waypoint.no-offset");

        brand.organisation.as(
                Role.BRAND_ADMIN, () -> APPLICATION.the(SiteService.class).chooseZone(SHANGHAI.getId()));

        brand.admin.record("sales", sale);
        assertThat(brand.admin.post(waypoints, points).rows("refused")).isEmpty();
        assertThat(ApiClient.VISITOR.post("driver-waypoints", ofDriver).rows("refused"))
                .isEmpty();
        assertThat(brand.admin.get(waypoints).text())
                .contains(String.valueOf(at.toEpochMilli()), String.valueOf(later.toEpochMilli()));
    }
}
