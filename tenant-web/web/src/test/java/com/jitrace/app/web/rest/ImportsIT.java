package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What files mean, judged by the values that are read back. */
class ImportsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Importing");
    private static final ApiClient ADMIN = BRAND.admin;
    private static final String LOTS = "lots/imports";
    private static final String SITES = "sites/imports";

    private static String newGtin() {
        return ADMIN.read("products/" + BRAND.product("Cream")).getString("gtin");
    }

    private static List<String> values(String path, String... fields) {
        return ADMIN.list(path).stream()
                .map(row -> Stream.of(fields)
                        .map(field -> row.getString(field, "-"))
                        .collect(Collectors.joining(" ")))
                .sorted()
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GTIN,Batch ID,Mfg. Date,SLED/BBD",
                "条码,批号,生产日期,有效期至",
                "EAN,Chargennummer,Herstelldatum,Verfalldatum",
                "Code EAN,N° de lot,Date de fabrication,Date de péremption",
                "Código de barras,Lote,Fecha de fabricación,Caducidad"
            })
    void lotsAreDatedInEachLanguageAsPacksShowIt(String header) {
        String gtin = newGtin();
        ADMIN.csv(LOTS, header, gtin + ",L1,03/2026,JUL 2038", gtin + ",L2,,380700", gtin + ",L3,,07/38")
                .expect(200);
        assertThat(values("lots?q=" + gtin, "lot", "made", "expires"))
                .containsExactly("L1 2026-03-01 2038-07-31", "L2 - 2038-07-31", "L3 - 2038-07-31");
    }

    @Test
    void anExpiryIsNeitherErasedNorChangedByADryRunNorGivenToAnotherLot() {
        String gtin = newGtin();
        ADMIN.csv(LOTS, "gtin,lot,expires", gtin + ",0004711,2025-01-31").expect(200);
        ADMIN.csv(LOTS, "GTIN,lot,made,expires", gtin + ",0004711,2024-02-01,").expect(200);
        assertThat(ADMIN.csv(LOTS, "gtin,lot,expires", gtin + ",4711,2025-01-31", gtin + ",4.7E+11,")
                        .faults())
                .containsExactly("lots.zeros-lost", "lots.shortened");

        String[] later = {"gtin,lot,expires", gtin + ",0004711,2030-01", gtin + ",L2,"};
        Reply dry = ADMIN.csv("dry-runs/lots", later).expect(200);
        assertThat(dry.rows("changes")).map(row -> row.getString("effect")).containsExactly("CHANGE", "ADD");
        assertThat(dry.text()).contains("changes from 2025-01-31 to 2030-01-31");
        assertThat(TestBrand.shared()
                        .admin
                        .csv("dry-runs/lots", later)
                        .expect(200)
                        .text())
                .contains("lots.product-bad")
                .doesNotContain("2025-01-31");
        assertThat(values("lots?q=" + gtin, "lot", "made", "expires")).containsExactly("0004711 2024-02-01 2025-01-31");
    }

    @Test
    void aColumnThatMayChangeARowsMeaningIsAskedAbout() {
        String row = newGtin() + ",L1,";
        assertThat(ADMIN.csv(LOTS, "gtin,lot,Status", row + "blocked").faults())
                .containsExactly("table.column-unclear");
        assertThat(ADMIN.csv(LOTS + "?ignore=status", "gtin,lot,Status", row + "blocked")
                        .expect(200)
                        .object()
                        .getInt("added"))
                .isOne();
        ADMIN.csv(LOTS, "gtin,lot,Status", row + "released").expect(200);
    }

    @Test
    void theCountrySettlesAPlaceAndAnotherGlnIsAnotherBranch() {
        ADMIN.csv(
                        SITES,
                        "Name,City,State,Country",
                        "A,Köln,West,Germany",
                        "B,München,Süd,Germany",
                        "C,Miami,FL,US",
                        "D,Paris,,France")
                .expect(200);
        ADMIN.csv(SITES, "name,GLN,city,kind", "Corner,4006381000017,München,warehouse")
                .expect(200);
        ADMIN.csv(SITES, "name,GLN,city,kind", "Corner,4.006381000024E+12,München,", ",4006381000017,,")
                .expect(200);
        assertThat(ADMIN.csv(SITES, "name,city", "Corner,München").faults()).containsExactly("sites.taken");

        assertThat(values("sites", "name", "region"))
                .contains("A DE-NW", "B DE-BY", "C US-FL")
                .anyMatch(site -> site.startsWith("D FR-"));
        assertThat(values("sites", "name", "city", "gln", "kind"))
                .contains("Corner München 4006381000017 WAREHOUSE", "Corner München 4006381000024 SHOP");
    }

    @Test
    void aPartnersRightsAreReadOrRefusedButNotGuessed() {
        String header = "Firma;Benutzername;Art;Gebiet;admits";
        String name = "Su\u0308d\u00a0" + BRAND.party;
        String row = name + ";w" + BRAND.party + ";Großhändler;";
        assertThat(ADMIN.csv("tiers/imports", header, row + "XY;vielleicht").faults())
                .containsExactlyInAnyOrder("table.yes-or-no", "tiers.place-bad");

        ADMIN.csv("tiers/imports", header, row + "UK;WAHR").expect(200);
        APPLICATION.settleAndPublish();
        assertThat(ADMIN.list("partners/authorisations"))
                .map(Object::toString)
                .anyMatch(right -> right.contains("[\"GB\"]") && right.contains("\"authorise\""));
    }

    @Test
    void aCatalogueChangesOneAttributeAndKeepsTheOthers() {
        String gtin = newGtin();
        String header = "gtin,name,wine.kind,wine.alcohol,wine.volume";
        ADMIN.certified(ADMIN.csv("products", header, gtin + ",Red,red,13.5,750"));
        assertThat(ADMIN.csv("products", header, gtin + ",,,140,").faultsWithSubjects())
                .containsExactly("row 2, wine.alcohol: 140 attribute.too-large");
        ADMIN.certified(ADMIN.csv("products", header, gtin + ",,,14,"));
        assertThat(ADMIN.get("products?gtin=" + gtin).text())
                .contains("\"Red\"", "\"wine.alcohol\":\"14\"", "\"wine.volume\":\"750\"");
    }

    @Test
    void aFileOfMovementsUsesExpiryStatusCountryAndGln() {
        Batch cream = BRAND.issued(BRAND.product("Cream"), 3);
        recordGoodRows(
                "release",
                "code,lot,expiry,status",
                cream.code(0) + ",L1,07/38,OK",
                "(01)" + cream.gtin() + "(17)390100(10)L2(21)" + cream.code(1) + ",,,",
                cream.code(2) + ",L1,07/38,Rejected");
        assertThat(values("lots?q=" + cream.gtin(), "lot", "expires"))
                .containsExactly("L1 2038-07-31", "L2 2039-01-31");
        assertThat(cream.state(2)).isEqualTo("NOT_RELEASED");

        recordGoodRows("sell", "code,state,country", cream.code(0) + ",FL,US");
        assertThat(cream.verdict(0).getJsonObject("sale").getString("region")).isEqualTo("US-FL");

        ADMIN.csv(SITES, "name,region,gln,partner", "Depot,DE-HH,4006381000031," + BRAND.partner().party)
                .expect(200);
        recordGoodRows("ship", "code,Ship to", cream.code(1) + ",4006381000031");
        assertThat(ADMIN.get("goods?product=" + cream.product()).text()).contains(BRAND.partner().party);
    }

    @Test
    void anUnknownCaseInAShippingFileIsNotBlamedOnItsReceiver() {
        ADMIN.csv(SITES, "name,region,gln,partner", "Yard,DE-HH,4006381000048," + BRAND.partner().party)
                .expect(200);

        String answer = ADMIN.csv("imports?act=ship", "code,to", "395060080000009998,4006381000048")
                .expect(201)
                .text();

        assertThat(answer).contains("UNKNOWN_UNIT").doesNotContain("ADDRESSEE");
    }

    private static void recordGoodRows(String act, String... lines) {
        JsonObject checked = ADMIN.csv("imports?act=" + act, lines).expect(201).object();
        assertThat(checked.getInt("good")).as(checked::toString).isPositive();
        ADMIN.record("imports/" + checked.getString("id") + "/commits", Body.of("leaveOut", true));
    }
}
