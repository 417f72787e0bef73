package com.jitrace.app.web.rest.passport;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.passport.writing.PassportResult;
import com.jitrace.app.passport.writing.PassportService;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.pack.battery.BatteryPack;
import com.jitrace.spi.PassportField;
import com.jitrace.spi.PassportType;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A brand with the battery pack, and what its tests ask for. */
record TestBatteries(TestBrand brand) {
    static final PassportType TYPE = new BatteryPack().passport().orElseThrow();

    static TestBatteries fresh() {
        TestBatteries batteries = new TestBatteries(TestBrand.fresh("Cells"));
        batteries.switchPack(true);
        return batteries;
    }

    void switchPack(boolean on) {
        admin().post("packs/battery", Body.of("enabled", on).and("settings", Body.of("battery.strict", "yes")))
                .expect(200);
    }

    ApiClient admin() {
        return brand.admin;
    }

    Batch issued(int count) {
        return brand.issued(brand.product("Battery"), count);
    }

    /** Items of a new model with the example's passport. */
    Batch withPassport(int count) {
        Batch batch = issued(count);
        writeExample(batch);
        return batch;
    }

    void writeExample(Batch batch) {
        assertThat(brand.organisation.as(
                        Role.BRAND_USER,
                        () -> TestApplication.running()
                                .the(PassportService.class)
                                .writeExample("battery", batch.gtin())))
                .isInstanceOf(PassportResult.Written.class);
        TestApplication.running().settleAndPublish();
    }

    Reply send(String subject, Map<String, String> values) {
        JsonObjectBuilder json = JsonFactory.object();
        values.forEach(json::add);
        return admin().post("passports", Body.of("subject", subject).and("values", new Body(json.build())));
    }

    void write(String subject, Map<String, String> values) {
        admin().certified(send(subject, values));
    }

    JsonObject own(String subject) {
        return admin().read("passports/values?subject=" + encoded(subject));
    }

    JsonObject grant(String audience, String subject, int days) {
        return admin().post(
                        "passport-grants",
                        Body.of("holder", "Workshop")
                                .and("audience", audience)
                                .and("subject", subject)
                                .and("days", days))
                .expect(201)
                .object();
    }

    static ApiClient holding(String key) {
        return ApiClient.VISITOR.with("X-JiTrace-Passport-Key", key);
    }

    static Reply page(Batch batch, int index, String form) {
        return ApiClient.VISITOR.send(
                "POST",
                "/passport/01/" + batch.gtin() + "/21/" + batch.code(index),
                "application/x-www-form-urlencoded",
                form);
    }

    static String encoded(String identifier) {
        return URLEncoder.encode(identifier, StandardCharsets.UTF_8);
    }

    /** A value for each field; texts are links that end in the field's id. */
    static Map<String, String> everyField() {
        return TYPE.fields().stream().collect(Collectors.toMap(PassportField::id, TestBatteries::someValue));
    }

    private static String someValue(PassportField field) {
        String link = "https://cells.example/" + field.id();
        return Stream.of(
                        link,
                        "7",
                        "no",
                        "DE",
                        "2026-11",
                        "EVBattery",
                        "Reused",
                        "Graphite | 7782-42-5 | Anode | 610.5 | yes；Iron|7439-89-6|" + link + "|400|no",
                        "LiPF6 | 21324-40-3 | Electrolyte | 1.2 | AcuteToxicity | " + link,
                        "Fuse | F-30 | Example Cells | 1 Example Road | 213000 | CN | spares@cells.example | " + link,
                        link + " | application/pdf")
                .filter(value -> field.attribute().check(value).isEmpty())
                .findFirst()
                .orElseThrow();
    }
}
