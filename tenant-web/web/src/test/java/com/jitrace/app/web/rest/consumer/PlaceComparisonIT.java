package com.jitrace.app.web.rest.consumer;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.page.BrandContentReader;
import com.jitrace.app.consumer.verification.VerdictProofBuilder;
import com.jitrace.app.consumer.verification.VerdictService;
import com.jitrace.app.consumer.verification.VerdictWording;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.goods.catalogue.BrandPresentationService;
import com.jitrace.app.goods.transport.EndedTransportQueries.LastPosition;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import com.jitrace.chain.checkpoint.Genesis;
import com.jitrace.chain.epoch.ValidatorSuccession;
import com.jitrace.chain.proof.CheckpointSigners;
import com.jitrace.chain.proof.LooseJsonReader;
import com.jitrace.chain.proof.PrintedItemLabel;
import com.jitrace.chain.proof.VerdictProofVerifier;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Bottles go from Luzhou to a dealer for Shantou, and consumers compare their own cities with that. */
class PlaceComparisonIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Distiller");
    private static final TestPartner DEALER = BRAND.newPartner("Golden Leaf");
    private static final String PRODUCT = BRAND.product("Baijiu");

    @BeforeAll
    static void giveTerritory() {
        DEALER.authorise(TestPartner.scope("receive", "sell")
                .and("regions", List.of("CN-GD"))
                .and("territory", List.of("汕头市")));
    }

    private static Batch shipped() {
        Batch bottles = BRAND.released(PRODUCT, 1);
        DEALER.expects(bottles.all().in("CN-SC").and("city", "泸州市").and("advice", Body.of("despatch", bottles.ref())));
        return bottles;
    }

    private static String item(Batch bottles) {
        return "items/" + bottles.gtin() + "/" + bottles.code(0);
    }

    private static VerdictWording wording(Batch bottles, CheckLocation location, Language language) {
        return new VerdictWording(
                APPLICATION
                        .the(VerdictService.class)
                        .verifyToProve(Optional.empty(), bottles.code(0), location)
                        .verdict(),
                Texts.in(language));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            near=CN-4405         | MATCH    | place.market
            division=CN-440514   | MATCH    | place.market
            near=CN-4451,CN-4405 | MATCH    | place.market
            near=CN-4451         | OPEN     | place.neighbouring
            division=CN-4451     | MISMATCH | place.other-region
            near=CN-4403,CN-4419 | MISMATCH | place.other-region
            region=CN-GD         | OPEN     | place.too-wide
            near=DE-HH           | MISMATCH | place.elsewhere
            """)
    void aPlaceIsJudgedByItsCity(String query, String state, String reason) {
        JsonObject answer = ApiClient.VISITOR.read(item(shipped()) + "?" + query);
        assertThat(answer.getString("state")).isEqualTo(state);
        assertThat(Reply.rows(answer, "reasons"))
                .extracting(one -> one.getString("id"))
                .contains(reason);
    }

    @Test
    void theSentencesNameCitiesAndTheDistanceAndNeverWarn() {
        Batch bottles = shipped();
        VerdictWording shenzhen = wording(bottles, CheckLocation.located(List.of("CN-4403")), Language.ENGLISH);
        assertThat(shenzhen.places().ofItem())
                .containsExactly("Last recorded in Luzhou, Sichuan, China.", "Shipped for sale in Shantou.");
        assertThat(shenzhen.places().ofConsumer()).isEqualTo("You are in Shenzhen, about 290 km from Shantou.");
        assertThat(shenzhen.colour()).isEqualTo("blue");
        assertThat(wording(bottles, CheckLocation.located(List.of("CN-4405")), Language.ENGLISH)
                        .places()
                        .ofConsumer())
                .as("the right city has no distance to the distillery")
                .isEqualTo("You are in Shantou.");

        VerdictWording chaozhou = wording(bottles, CheckLocation.located(List.of("CN-4451")), Language.CHINESE);
        assertThat(chaozhou.isReassuring()).isTrue();
        assertThat(chaozhou.places().remark()).contains("该地紧邻销售区域，属常见情况。");
    }

    @Test
    void programsSendAndGetDivisionsBesideRegions() {
        String item = item(shipped());
        JsonObject place = ApiClient.VISITOR
                .post(item + "/checks", Body.of("city", "广东省深圳市南山区"))
                .expect(200)
                .object()
                .getJsonObject("place");
        assertThat(place.getString("region")).isEqualTo("CN-GD");
        assertThat(place.getString("division")).isEqualTo("CN-440305");
        assertThat(place.getString("from")).isEqualTo("CN-4405");
        assertThat(place.getInt("kilometres")).isEqualTo(300);

        for (String wrong : List.of("division=CN-9999", "division=CN-4405&region=CN-HA", "near=22.54,114.06")) {
            assertThat(ApiClient.VISITOR.get(item + "?" + wrong).text())
                    .as(wrong)
                    .contains("\"DIVISION\"");
        }
    }

    @Test
    void aSaleIsComparedWithItsCityAndTheCheckerAcceptsItsDivisions() {
        Batch bottles = shipped();
        DEALER.distributor.record("receipts", bottles.all().in("CN-GD").and("city", "Shantou"));
        DEALER.distributor.record("sales", bottles.all().in("CN-GD").and("city", "Shantou"));
        APPLICATION.settleAndPublish();

        Reply reply = ApiClient.VISITOR
                .get(item(bottles) + "?near=CN-4403&lang=zh-CN")
                .expect(200);
        JsonObject answer = reply.object();
        assertThat(answer.getString("headline")).endsWith("日在汕头市售出。");
        assertThat(answer.getJsonObject("sale").getString("division")).isEqualTo("CN-4405");
        assertThat(Reply.rows(answer, "journey"))
                .extracting(step -> step.getString("division", ""))
                .endsWith("CN-5105", "CN-4405", "CN-4405");
        assertThat(answer.getJsonObject("place").getInt("kilometres")).isEqualTo(290);
        assertThat(Reply.rows(answer, "reasons"))
                .extracting(one -> one.getString("id"))
                .contains("place.sold-elsewhere");

        VerdictProofBuilder verdictProofBuilder = APPLICATION.the(VerdictProofBuilder.class);
        CheckpointSigners signers = new CheckpointSigners(
                Genesis.parse(verdictProofBuilder.genesis()),
                ValidatorSuccession.parse(verdictProofBuilder.succession()));
        assertThat(VerdictProofVerifier.check(
                                signers,
                                LooseJsonReader.read(reply.text().getBytes(UTF_8)),
                                new PrintedItemLabel("", bottles.code(0)))
                        .status())
                .isEqualTo("sold");
    }

    @Test
    void theLastPositionIsACityAndOnlyShownAfterTheTransportHasEnded() {
        Batch bottles = shipped();
        Batch others = shipped();
        String transport = "transports/"
                + BRAND.admin
                        .post("transports", Body.of("despatch", bottles.ref()))
                        .expect(200)
                        .object()
                        .getJsonArray("ids")
                        .getString(0);
        Body inJieyang = Body.of("latitude", 23.55)
                .and("longitude", 116.37)
                .and("at", APPLICATION.clock().millis());
        BRAND.admin
                .post(transport + "/waypoints", Body.of("points", List.of(inJieyang)))
                .expect(200);
        assertThat(lastPosition(bottles)).as("on the way").isEmpty();

        BRAND.admin.send("POST", transport + "/endings");
        assertThat(lastPosition(bottles)).contains("CN-4452");
        assertThat(lastPosition(others)).isEmpty();

        hideTerritories(true);
        try {
            assertThat(lastPosition(bottles))
                    .as("it would give the hidden territory away")
                    .isEmpty();
        } finally {
            hideTerritories(false);
        }
    }

    @Test
    void aHiddenTerritoryStillDecidesButIsNotNamed() {
        Batch bottles = shipped();
        hideTerritories(true);
        try {
            assertThat(ApiClient.VISITOR
                            .get(item(bottles) + "?near=CN-4403")
                            .expect(200)
                            .text())
                    .contains("place.other-region")
                    .doesNotContain("CN-4405");
            VerdictWording shenzhen = wording(bottles, CheckLocation.located(List.of("CN-4403")), Language.CHINESE);
            assertThat(shenzhen.places().ofItem()).containsExactly("最近记录地：四川省泸州市。", "已发往经销商。");
            assertThat(shenzhen.places().ofConsumer()).startsWith("您在深圳市，距泸州市约");
        } finally {
            hideTerritories(false);
        }
    }

    private static void hideTerritories(boolean hidden) {
        BRAND.organisation.as(Role.BRAND_ADMIN, () -> {
            APPLICATION.the(BrandPresentationService.class).hideTerritories(hidden);
            return true;
        });
    }

    private static Optional<String> lastPosition(Batch bottles) {
        return APPLICATION
                .the(BrandContentReader.class)
                .lastPosition(APPLICATION.the(VerdictService.class).verify(bottles.code(0)))
                .map(LastPosition::city);
    }
}
