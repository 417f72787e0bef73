package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkRunner;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Programs follow the event log. */
class EventsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Followed");
    private static final TestPartner SHOP = BRAND.partner();
    private static final String WINE = BRAND.product("Followed wine");

    @Test
    void eachSideHearsOnceOfWhatItMaySeeAlsoAfterARebuild() {
        TestPartner rival = BRAND.newPartner("Rival shop");
        long brandStart = end(BRAND.admin);
        long shopStart = end(SHOP.distributor);
        long rivalStart = end(rival.distributor);
        Batch wine = BRAND.released(WINE, 6);
        SHOP.holds(wine.items(1, 3));
        SHOP.distributor.record("sales", Body.codes(wine.code(2)).in("DE-HH"));

        String ref = wine.ref();
        assertThat(entries(SHOP.distributor, shopStart))
                .containsExactly(
                        "entry.ship " + ref + "/1-3", "entry.receive " + ref + "/1-3", "entry.sell " + ref + "/2");
        assertThat(entries(BRAND.admin, brandStart))
                .containsExactly(
                        "entry.issue ",
                        "entry.release " + ref + "/0-5",
                        "entry.ship " + ref + "/1-3",
                        "entry.receive " + ref + "/1-3",
                        "entry.sell " + ref + "/2");
        assertThat(entries(rival.distributor, rivalStart)).isEmpty();

        long beforeRebuild = end(BRAND.admin);
        // as when they have been forgotten, so that their keys cannot stop a repetition
        sql(BRAND.organisation, "DELETE FROM domain_event");
        BRAND.assertRebuildsTheSame();
        assertThat(entries(BRAND.admin, beforeRebuild)).isEmpty();
    }

    @Test
    void aProgramPagesThroughTheLogAndSeesNothingPrivate() {
        BRAND.released(WINE, 1);
        sql(
                BRAND.organisation,
                "INSERT INTO domain_event (type, event_key, happened_at, data) VALUES ('private.test', '1', 1, '{}')");
        List<JsonObject> all = BRAND.admin.get("events").rows("events");
        assertThat(all).extracting(event -> event.getString("type")).noneMatch(type -> type.startsWith("private."));
        JsonObject first = BRAND.admin.read("events?limit=1");
        assertThat(BRAND.admin.get("events?after=" + first.get("next")).rows("events"))
                .isEqualTo(all.subList(1, all.size()));
        assertThat(BRAND.admin.get("events?type=entry.release").rows("events"))
                .extracting(event -> event.getString("type"))
                .containsOnly("entry.release");
        assertThat(BRAND.admin.get("events?after=-1").problem(400)).isEqualTo("FIELD_FORM");
        assertThat(BRAND.clerk.get("events").status()).isEqualTo(403);
    }

    @Test
    void aReportOfMissingGoodsReachesASenderThatCouldNotTakeItAtFirst() {
        Batch wine = BRAND.released(WINE, 2);
        SHOP.expects(wine.all());
        long start = end(BRAND.admin);
        // the sender does not know its shipment yet
        String shipments = "UPDATE rm_event SET ref = '%s' WHERE ref = '%s'";
        sql(BRAND.organisation, shipments.formatted("AWAY0", wine.ref()));
        SHOP.distributor
                .post(
                        "receipts",
                        Body.codes(wine.code(0))
                                .and("count", true)
                                .and("missing", List.of(wine.code(1)))
                                .in("DE-HH"))
                .expect(202);
        sql(BRAND.organisation, shipments.formatted(wine.ref(), "AWAY0"));
        String reports = "events?type=delivery.report-received&after=" + start;
        assertThat(BRAND.admin.get(reports).rows("events")).isEmpty();

        APPLICATION.clock().move(Duration.ofSeconds(1));
        APPLICATION.the(WorkRunner.class).wake(WorkKind.EVENTS, SHOP.organisation.id());
        APPLICATION.settle();
        assertThat(BRAND.admin.get(reports).rows("events"))
                .singleElement()
                .satisfies(event -> assertThat(event.getJsonObject("data").getString("kind"))
                        .isEqualTo("MISSING"));
    }

    private static long end(ApiClient caller) {
        APPLICATION.settle();
        return caller.read("events").getJsonNumber("next").longValue();
    }

    private static List<String> entries(ApiClient caller, long after) {
        return caller.get("events?after=" + after).rows("events").stream()
                .filter(event -> event.getString("type").startsWith("entry."))
                .map(event -> event.getString("type") + " "
                        + String.join(
                                ",",
                                event.getJsonObject("data")
                                        .getJsonArray("ranges")
                                        .getValuesAs(JsonString::getString)))
                .toList();
    }

    private static void sql(TestOrganisation in, String change) {
        TestSessions.inTransaction(in.id(), session -> {
            Sql.of(change).execute(session);
            return true;
        });
    }
}
