package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.code.BaseUrl;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.site.SiteService;
import com.jitrace.app.testing.ScannedForms;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.rules.TestSize;
import jakarta.json.JsonString;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Scans, files and requests as other programs send them. */
class OrdinaryRequestsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.shared();
    private static final ApiClient CLIENT = BRAND.admin;
    private static final Batch WINE = BRAND.released(BRAND.product("Silvaner"), 6);

    /** The resources share one reader, which gets all forms in ScannedLabelTextTest. */
    @Test
    void eachFormNamesTheSameItemAtEachResource() throws IOException {
        TestGate gate = TestGate.open(BRAND, WINE.product());
        String item = WINE.ref() + "/0";
        for (String form : ScannedForms.everyNth(TestSize.of("inputs.everyNthForm", 1, 3), WINE.code(0), WINE.gtin())) {
            assertThat(CLIENT.post("releases", Body.codes(form)).text())
                    .as(form)
                    .contains("\"subject\":\"" + item + "\"", "\"codes\":[");
            assertThat(DryRun.of(CLIENT, "sell", "code,region", WINE.code(0) + ",DE-HH", '"' + form + "\",DE-HH")
                            .faults())
                    .as(form)
                    .contains("2 CODE_TWICE");
            assertThat(gate.scan(form).getString("item")).as(form).isEqualTo(item);
            assertThat(CLIENT.get("trace/back?of=" + URLEncoder.encode(form, StandardCharsets.UTF_8))
                            .text())
                    .as(form)
                    .contains(item);
        }
        APPLICATION.settle();
    }

    @Test
    void templatesAreInputsAndAProductChangesOnlyInTheFieldsThatAreSent() throws IOException {
        String gtin = BRAND.issued(BRAND.product("Kerner"), 1).gtin().substring(1);
        for (String language : List.of("en", "zh")) {
            assertThat(DryRun.of(CLIENT, "sell", template("movements-" + language), WINE.code(1) + ",上海,,,,")
                            .result()
                            .getInt("good"))
                    .isOne();
            CLIENT.certified(CLIENT.csv(
                    "products",
                    template("catalogue-" + language) + ",wine.kind,wine.alcohol,wine.volume",
                    gtin.replaceFirst("(.)(.{6})", "$1 $2 ") + "," + language + ",Dry,White,\"12,50 %\",750 ml"));
        }
        Body renamed = Body.of("gtin", gtin).and("name", "Bacchus");
        assertThat(CLIENT.post("products", renamed.and("descripton", "")).problem(400))
                .isEqualTo("FIELD_UNKNOWN");
        CLIENT.record("products", renamed);
        assertThat(CLIENT.list("products"))
                .filteredOn(row -> row.getString("gtin").endsWith(gtin))
                .singleElement()
                .asString()
                .contains("Bacchus", "\"Dry\"", "\"white\"", "\"12.5\"", "\"750\"");
        Reply first = CLIENT.get("products?limit=1");
        assertThat(first.rows()).hasSize(1);
        assertThat(first.header("Link")).contains("?offset=1&limit=1");
    }

    @Test
    void aTimeWithoutAnOffsetIsInTheOrganisationsZone() {
        TestBrand brand = TestBrand.fresh("Zone");
        ZoneId shanghai = ZoneId.of("Asia/Shanghai");
        brand.organisation.as(
                Role.BRAND_ADMIN, () -> APPLICATION.the(SiteService.class).chooseZone(shanghai.getId()));
        Batch tea = brand.released(brand.product("Tea"), 2);
        LocalDate day =
                LocalDate.ofInstant(APPLICATION.clock().instant(), shanghai).minusDays(2);
        String local = day + " 23:17";

        brand.admin.record("sales", Body.codes(tea.code(0)).in("CN-GD").and("at", local));
        String file = brand.admin
                .csv("imports?act=sell", "code,region,time", tea.code(1) + ",CN-GD," + local)
                .expect(201)
                .object()
                .getString("id");
        brand.admin.record("imports/" + file + "/commits", Body.EMPTY);

        for (int item = 0; item < 2; item++) {
            assertThat(tea.verdict(item).getJsonObject("sale").getString("date"))
                    .isEqualTo(day.toString());
        }
    }

    @Test
    void aSaleKeepsItsTimeAndNothingIsIgnoredInSilence() {
        Instant at = APPLICATION.clock().instant().minus(Duration.ofDays(2));
        Body sale = Body.codes(WINE.code(2)).in("Hessen").and("city", "Kassel").and("at", at.toString());

        assertThat(CLIENT.post("sales", sale.in("DE-XX")).problem(400)).isEqualTo("PLACE");
        assertThat(CLIENT.post("sales", sale.and("at", "2020-01-01T12:00Z")).faults())
                .containsExactly("capture.time-window");
        assertThat(CLIENT.post("sales", sale.and("dryRun", true)).problem(400)).isEqualTo("FIELD_UNKNOWN");
        assertThat(CLIENT.post("sales?dryRun=true", sale).problem(400)).isEqualTo("FIELD_UNKNOWN");
        assertThat(CLIENT.post("sales", sale.and("batch", WINE.ref())).problem(400))
                .isEqualTo("FIELD_UNUSED");
        CLIENT.record("sales", sale);
        assertThat(WINE.verdict(2).toString())
                .contains(
                        "DE-HE",
                        LocalDate.ofInstant(at, ZoneId.of("Europe/Berlin")).toString());
        assertThat(CLIENT.get("stock?state=sold").problem(400)).isEqualTo("FILTER");
    }

    @Test
    void aRefusalNamesTheSoldCodesAsTheyWereSent() {
        CLIENT.record("sales", Body.codes(WINE.code(3), WINE.code(5)).in("DE-HH"));
        String link = APPLICATION.the(BaseUrl.class).digitalLink(WINE.gtin(), WINE.code(3));
        String lower = WINE.code(5).toLowerCase(Locale.ROOT);

        assertThat(CLIENT.post("sales", Body.codes(link, WINE.code(4), lower).in("DE-HH"))
                        .rows("errors"))
                .map(error -> error.getJsonArray("codes").getValuesAs(JsonString::getString))
                .containsExactly(List.of(link), List.of(lower));
    }

    @Test
    void aLargeFileIsCheckedAndScatteredCodesAreSoldInOneRequest() {
        Batch many = BRAND.released(WINE.product(), 10_000);
        String header = "Code;Region;Ort";
        String rows =
                many.codes().stream().map(code -> code + ";Hessen;Gießen\n").collect(Collectors.joining());
        assertThat(DryRun.of(CLIENT, "sell", header, rows).result().getInt("good"))
                .isEqualTo(10_000);
        assertThat(CLIENT.csv("imports?act=sell", header, rows.repeat(11)).text())
                .contains("100000 rows");

        List<String> scattered =
                IntStream.range(0, 4_200).mapToObj(i -> many.code(2 * i)).toList();
        CLIENT.record("sales", Body.of("codes", scattered).in("DE-HH"));
        assertThat(List.of(many.state(0), many.state(1), many.state(8_398))).containsExactly("SOLD", "OPEN", "SOLD");
    }

    private static String template(String name) throws IOException {
        return Files.readString(Path.of("src/main/webapp/static/templates", name + ".csv"))
                .strip();
    }
}
