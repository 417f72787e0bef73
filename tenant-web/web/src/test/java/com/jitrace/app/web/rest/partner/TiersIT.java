package com.jitrace.app.web.rest.partner;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.InvitationService;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A brand and its distributors bring in partners and part with them; no operator takes part. */
@Tag("deep-rest")
class TiersIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Tiered");
    private static final ApiClient ADMIN = BRAND.admin;
    private static final int SHOPS = 2_000;

    private final Batch tea = BRAND.released(BRAND.product("Tea"), 8);

    private record Member(String party, ApiClient admin) {}

    @Test
    void twoDistributorsAndTwoThousandShopsComeByTwoFilesAndAClerkSells() {
        String[] distributors = {
            "名称,登录名,类型,授权区域", "西南商贸,southwest@tiers.example,经销商,四川、重庆", "华东商贸,east@tiers.example,经销商,上海"
        };
        ADMIN.csv("tiers/imports", distributors).expect(200);
        APPLICATION.settleAndPublish();
        assertThat(ADMIN.csv("tiers/imports", distributors).expect(200).object().getInt("added"))
                .as("sent twice")
                .isZero();
        Stream<String> shops =
                IntStream.range(0, SHOPS).mapToObj(shop -> "门店 " + shop + (shop % 2 == 0 ? ",四川,西南商贸" : ",上海,华东商贸"));
        JsonObject taken = ADMIN.csv(
                        "sites/imports",
                        Stream.concat(Stream.of("门店,省份,经销商"), shops).toArray(String[]::new))
                .expect(200)
                .object();
        assertThat(taken.getInt("added")).isEqualTo(SHOPS);
        JsonObject row = row("name", "西南商贸");
        assertThat(row.getJsonArray("regions")).hasToString("[\"CN-CQ\",\"CN-SC\"]");
        assertThat(row.getInt("sites")).isEqualTo(SHOPS / 2);

        String party = row.getString("party");
        ApiClient dealer = ApiClient.of(
                join(ADMIN.send("POST", "tiers/" + party + "/links").expect(200).object()));
        ADMIN.send("POST", "tiers/" + party + "/links").expect(404);
        assertThat(dealer.list("sites")).hasSize(SHOPS / 2);
        SignedInUser clerk = join(dealer.post(
                        "people/invitations",
                        Body.of("login", "till@tiers.example")
                                .and("name", "Till")
                                .and("roles", List.of("CLERK")))
                .object());
        dealer.post(
                        "sites/staff",
                        Body.of("account", clerk.accountId())
                                .and("site", taken.getJsonArray("ids").get(0)))
                .expect(204);
        ADMIN.record("shipments", tea.all().and("to", party));
        dealer.record("receipts", tea.all().in("CN-SC"));

        ApiClient.of(clerk).record("till/sales", Body.codes(tea.code(0)));
        assertThat(tea.verdict(0).getJsonObject("sale").getString("region")).isEqualTo("CN-SC");
    }

    @Test
    void aDistributorPassesOnOnlyWhatItHasAndItsPartnersEndWithIt() {
        Member north = admit(
                ADMIN, partner("North", "DISTRIBUTOR", "Hamburg", "Bremen").and("admits", true));
        assertThat(north.admin.post("tiers", partner("South", "SHOP", "Bayern")).faults())
                .containsExactly("tiers.place-beyond");
        assertThat(north.admin
                        .post("tiers", partner("Forge", "SUPPLIER", "Bremen"))
                        .faults())
                .containsExactly("tiers.kind-beyond");
        Member shop = admit(north.admin, partner("Weser", "SHOP", "Bremen"));
        assertThat(shop.admin.post("tiers", partner("Stall", "SHOP", "Bremen")).faults())
                .containsExactly("tiers.no-right");
        assertThat(row("party", shop.party).getString("parent")).isEqualTo(north.party);
        assertThat(north.admin.list("tiers")).map(row -> row.getString("party")).containsExactly(shop.party);

        ADMIN.record("shipments", tea.all().and("to", north.party));
        north.admin.record("receipts", tea.all().in("DE-HH"));
        north.admin.record("shipments", tea.items(0, 3).and("to", shop.party).in("DE-HH"));
        shop.admin.record("receipts", tea.items(0, 3).in("DE-HB"));
        shop.admin.record("sales", tea.items(0, 0).in("DE-HB"));
        shop.admin.record("shipments", tea.items(1, 1).and("to", north.party).in("DE-HB"));
        shop.admin.post("tiers/" + north.party + "/endings", Body.EMPTY).expect(404);

        assertThat(ADMIN.record("tiers/" + north.party + "/endings", Body.of("stockTo", BRAND.party))
                        .getInt("items"))
                .isEqualTo(7);
        assertThat(row("party", shop.party).getJsonArray("regions")).isEmpty();
        shop.admin.post("sales", tea.items(2, 2).in("DE-HB")).expect(422);
        assertThat(north.admin.post("tiers", partner("Late", "SHOP", "Bremen")).faults())
                .containsExactly("tiers.no-right");
        ADMIN.record("receipts", tea.items(1, 7).in("FR-GES"));
        ADMIN.record("sales", tea.items(1, 7).in("FR-GES"));
        BRAND.assertRebuildsTheSame();
    }

    @Test
    void stockInCasesIsHandedOnAndGoodsComeBackToTheBrand() {
        Member old = admit(ADMIN, partner("Old", "DISTRIBUTOR", "Germany"));
        Member next = admit(ADMIN, partner("Next", "DISTRIBUTOR", "*"));
        String box = ADMIN.record("packings", tea.items(0, 3)).getString("unit");
        ADMIN.record("shipments", Body.of("unit", box).and("to", old.party));
        old.admin.record("receipts", Body.of("unit", box).in("DE-HH"));
        ADMIN.record("shipments", tea.items(4, 5).and("to", old.party));
        assertThat(row("party", old.party).getInt("items")).isEqualTo(6);

        String ending = "tiers/" + old.party + "/endings";
        TestBrand.shared().admin.post(ending, Body.EMPTY).expect(404);
        next.admin.post(ending, Body.EMPTY).expect(404);
        assertThat(ADMIN.post(ending, Body.of("stockTo", old.party)).faults()).containsExactly("tiers.receiver-bad");
        ADMIN.record(ending, Body.of("stockTo", next.party));
        assertThat(ADMIN.post(ending, Body.of("stockTo", next.party)).faults()).containsExactly("tiers.nothing-to-end");

        next.admin.record("receipts", Body.of("unit", box).in("DE-BY"));
        next.admin.record("receipts", tea.items(4, 5).in("DE-BY"));
        next.admin.record("shipments", tea.items(4, 4).and("to", BRAND.party).in("DE-BY"));
        ADMIN.record("receipts", tea.items(4, 4).in("FR-GES"));
        assertThat(row("party", old.party).getInt("items")).isZero();
        assertThat(row("party", next.party).getInt("items")).isEqualTo(5);
    }

    @Test
    void aDistributorShipsACaseOffItsPalletInOneStep() {
        Member dealer = admit(ADMIN, partner("Pallets", "DISTRIBUTOR", "*"));
        String box = ADMIN.record("packings", tea.items(0, 3)).getString("unit");
        String pallet = ADMIN.record("packings", Body.of("unit", box)).getString("unit");
        ADMIN.record("packings", tea.items(4, 7).and("into", pallet));
        ADMIN.record("shipments", Body.of("unit", pallet).and("to", dealer.party));
        dealer.admin.record("receipts", Body.of("unit", pallet).in("DE-HH"));

        dealer.admin.record(
                "shipments", Body.of("unit", box).and("to", BRAND.party).in("DE-HH"));

        assertThat(ADMIN.read("units/" + box).getString("addressee")).isEqualTo(BRAND.party);
        assertThat(ADMIN.read("units/" + pallet).getInt("items")).isEqualTo(4);
    }

    @Test
    void aFileWithAFaultAdmitsNobody() {
        assertThat(ADMIN.csv(
                                "tiers/imports",
                                "name,login,kind,places,days",
                                "Good Trade,good@tiers.example,shop,Berlin,",
                                "Bad Trade,bad@tiers.example,agent,Atlantis,ever")
                        .faultsWithSubjects())
                .containsExactlyInAnyOrder(
                        "row 3, kind tiers.kind-bad", "row 3, places tiers.place-bad", "row 3, days tiers.days-bad");
        APPLICATION.settle();
        assertThat(ADMIN.list("tiers")).noneMatch(row -> row.getString("name").equals("Good Trade"));
    }

    private static Body partner(String name, String preset, String... places) {
        return Body.of("name", name + " Trade")
                .and("login", name.toLowerCase(Locale.ROOT) + "@tiers.example")
                .and("preset", preset)
                .and("places", List.of(places));
    }

    private static Member admit(ApiClient patron, Body partner) {
        JsonObject admitted = patron.record("tiers", partner);
        return new Member(admitted.getString("party"), ApiClient.of(join(admitted)));
    }

    private static SignedInUser join(JsonObject link) {
        InvitationService.Acceptance joined =
                APPLICATION.the(InvitationService.class).accept(link.getString("token"), "tea from the seventh hill");
        return APPLICATION
                .the(AccountService.class)
                .byLogin(((InvitationService.Joined) joined).login())
                .orElseThrow();
    }

    private static JsonObject row(String field, String value) {
        return ADMIN.list("tiers").stream()
                .filter(row -> row.getString(field).equals(value))
                .findFirst()
                .orElseThrow();
    }
}
