package com.jitrace.app.web.rest.partner;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.scananalysis.ItemExpectedLocation;
import com.jitrace.app.consumer.verification.VerdictService;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.goods.arrival.DeliveryConfirmationService;
import com.jitrace.app.goods.catalogue.BrandPresentationService;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.InvitationService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A distiller gives its dealers cities and counties, and moves them. */
@Tag("deep-rest")
class TerritoriesIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Distillery");
    private static final ApiClient ADMIN = BRAND.admin;
    private static final String SHENZHEN = "CN-4403";
    private static final String SHANTOU = "CN-4405";
    private static final String CHAOZHOU = "CN-4451";
    private static final String GUIYANG = "CN-5201";

    private final Batch bottles = BRAND.released(BRAND.product("Baijiu"), 4);

    private record Member(String party, ApiClient admin) {}

    @Test
    void aChineseDealerListGivesCitiesAndCountiesWhileTheChainHasProvinces() {
        ADMIN.csv(
                        "tiers/imports",
                        "经销商名称,联系人,销售区域",
                        "鹏城酒业,,广东省深圳市",
                        "潮南糖酒,,广东省汕头市潮南区",
                        "中原商贸,,河南省",
                        "Rhône Vins,,Lyon + 50 km")
                .expect(200);
        APPLICATION.settle();

        assertThat(Stream.of("鹏城酒业", "潮南糖酒", "中原商贸")
                        .map(name -> listed(name, "territory") + " " + listed(name, "regions")))
                .containsExactly("[CN-4403] [CN-GD]", "[CN-440514] [CN-GD]", "[CN-HA] [CN-HA]");
        assertThat(listed("Rhône Vins", "territory")).containsExactly("FR-ARA.lyon+50");
        assertThat(listed("Rhône Vins", "regions"))
                .contains("FR-ARA")
                .allMatch(code -> code.matches("FR-[A-Z0-9]{1,3}"));

        String party = tier("潮南糖酒").getString("party");
        ship(0, party);
        assertThat(fitting(0, "CN-440514", SHANTOU, "CN-440515", SHENZHEN)).containsExactly("CN-440514", SHANTOU);
        assertThat(ADMIN.list(path(party)).getFirst().getJsonArray("names").getString(0))
                .contains("Chaonan", "Shantou", "Guangdong");
        assertThat(number(Sql.of(
                        "SELECT COUNT(*) FROM territory t JOIN opening o ON o.commitment = t.commitment JOIN outbox x"
                                + " ON LOCATE(t.commitment, x.statements) > 0 WHERE t.party = ? AND x.subject = 'note' AND x.state = 'FINAL'",
                        party)))
                .as("certified notes")
                .isOne();
    }

    @Test
    void spacesSeparateChinesePlacesAndATownshipIsToldItsCity() {
        ADMIN.record("tiers", dealer("两广商行", "广东 广西"));
        ADMIN.record("tiers", dealer("潮汕商行", "广东省汕头市 潮州市"));

        assertThat(listed("两广商行", "territory")).containsExactly("CN-GD", "CN-GX");
        assertThat(listed("潮汕商行", "territory")).containsExactly(SHANTOU, CHAOZHOU);
        assertThat(ADMIN.post("tiers", dealer("错省商行", "广东省 长沙市")).faults()).containsExactly("tiers.place-bad");
        assertThat(ADMIN.post("tiers", dealer("虎门商行", "东莞市虎门镇")).text())
                .contains("smaller than a county", "Dongguan")
                .doesNotContain("unclear");
    }

    @Test
    void anUnclearNameIsRefusedWithItsChoices() {
        Reply refused = ADMIN.post("tiers", dealer("不明商行", "朝阳区"));

        assertThat(refused.faults()).containsExactly("tiers.place-bad");
        assertThat(refused.text()).contains("Beijing", "Changchun");
    }

    @Test
    void aReleasedAuthorisationMeansItsWholeRegionsUntilItIsNarrowed() {
        TestPartner partner = BRAND.newPartner("Released dealer");
        partner.authorise(scope(Duration.ZERO, "CN-GD"));
        ship(0, partner.party);

        assertThat(way(0).territory()).containsExactly("CN-GD");
        assertThat(fitting(0, SHANTOU, SHENZHEN, "CN-GD", GUIYANG)).containsExactly(SHANTOU, SHENZHEN, "CN-GD");
        assertThat(number(Sql.of("SELECT COUNT(*) FROM territory WHERE party = ?", partner.party)))
                .isZero();

        ADMIN.record(path(partner.party), places("汕头市").and("from", 0));

        assertThat(fitting(0, SHANTOU, SHENZHEN))
                .as("corrected from its beginning")
                .containsExactly(SHANTOU);
        assertThat(territories(ADMIN, partner.party)).containsExactly("[CN-4405]");
        assertThat(inForce(partner.party)).containsExactly("[CN-GD]");
    }

    @Test
    void anAuthorisationTakesCitiesOnlyInItsNewField() {
        TestPartner partner = BRAND.newPartner("Narrowed dealer");
        String path = "partners/" + partner.party + "/authorisations";

        assertThat(ADMIN.post(path, scope(Duration.ZERO, SHANTOU)).problem(400)).isEqualTo("SCOPE_FORM");
        assertThat(ADMIN.post(path, scope(Duration.ZERO, "CN-GZ").and("territory", List.of("汕头市")))
                        .problem(400))
                .isEqualTo("SCOPE_FORM");
        partner.authorise(scope(Duration.ZERO, "CN").and("territory", List.of("汕头市", CHAOZHOU)));

        assertThat(inForce(partner.party)).containsExactly("[CN-GD]");
        assertThat(territories(partner.distributor, partner.party)).containsExactly("[CN-4405, CN-4451]");
        BRAND.partner().distributor.get(path(partner.party)).expect(404);
        partner.distributor.post(path(partner.party), places("*")).expect(403);
    }

    @Test
    void afterAMoveOldStockAccusesNobodyAndCanStillBeSold() {
        Member dealer = admit(ADMIN, dealer("迁址酒业", "汕头市"), "moving");
        ship(0, dealer.party);
        ship(1, dealer.party);
        dealer.admin.record("receipts", bottles.items(0, 1).in("CN-GD"));
        pass(Duration.ofMinutes(1));

        ADMIN.record(path(dealer.party), places("贵州省贵阳市"));
        pass(Duration.ofMinutes(1));
        ship(2, dealer.party);

        assertThat(fitting(0, SHANTOU, GUIYANG, SHENZHEN)).containsExactly(SHANTOU, GUIYANG);
        assertThat(fitting(2, SHANTOU, GUIYANG)).containsExactly(GUIYANG);
        assertThat(territories(dealer.admin, dealer.party)).containsExactly("[CN-5201]", "[CN-4405]");
        dealer.admin.record("sales", bottles.items(1, 1).in("CN-GD"));
        dealer.admin.record("receipts", bottles.items(2, 2).in("CN-GZ"));
    }

    @Test
    void aMoveOnALaterDayWaitsAndASecondOneReplacesIt() {
        String party = ADMIN.record("tiers", dealer("候任商行", "汕头市")).getString("party");
        long tomorrow = APPLICATION.clock().millis() + Duration.ofDays(1).toMillis();
        Reply first = ADMIN.post(path(party), places("贵阳市").and("from", tomorrow));
        ADMIN.record(path(party), places("四川省成都市").and("from", tomorrow));
        ADMIN.certified(first);
        ship(0, party);

        assertThat(way(0).territory()).containsExactly(SHANTOU);
        assertThat(listed("候任商行", "territory")).containsExactly(SHANTOU);
        pass(Duration.ofDays(1));
        assertThat(way(0).territory()).containsExactlyInAnyOrder(SHANTOU, "CN-5101");

        assertThat(ADMIN.post(
                                path(party),
                                places("贵阳市")
                                        .and(
                                                "from",
                                                tomorrow + Duration.ofDays(400).toMillis()))
                        .faults())
                .containsExactly("territory.not-authorised");
        assertThat(ADMIN.post(path(party), places("CN-XX")).faults()).containsExactly("tiers.place-bad");
        assertThat(ADMIN.post(path(party), places()).faults()).containsExactly("tiers.no-places");
    }

    @Test
    void theOldAuthorisationIsRevokedAfterNinetyDays() {
        TestPartner partner = BRAND.newPartner("Moved dealer");
        partner.authorise(scope(Duration.ofDays(200), "CN-GX"));
        long moved = APPLICATION.clock().millis() - Duration.ofDays(100).toMillis();
        ADMIN.record(path(partner.party), places("贵阳市").and("from", moved));

        ageRevocation(partner.party, Duration.ofDays(89));
        assertThat(inForce(partner.party)).containsExactly("[CN-GX]", "[CN-GZ]");
        ageRevocation(partner.party, Duration.ofDays(1));
        assertThat(inForce(partner.party)).containsExactly("[CN-GZ]");
    }

    @Test
    void aDistributorPassesOnOnlyItsOwnCities() {
        Member upper = admit(ADMIN, dealer("粤东总代理", "汕头市", "潮州市").and("admits", true), "upper");

        assertThat(upper.admin.post("tiers", dealer("越界烟酒", "深圳市")).faults()).containsExactly("tiers.place-beyond");
        assertThat(upper.admin.post("tiers", dealer("越界烟酒", "广东省")).faults()).containsExactly("tiers.place-beyond");
        String county = upper.admin.record("tiers", dealer("潮南烟酒", "潮南区")).getString("party");
        upper.admin.record("tiers", dealer("粤东烟酒"));

        assertThat(listed("潮南烟酒", "territory")).containsExactly("CN-440514");
        assertThat(listed("粤东烟酒", "territory")).containsExactly(SHANTOU, CHAOZHOU);
        assertThat(ADMIN.post(path(county), places("贵阳市")).faults()).containsExactly("territory.beyond-distributor");

        pass(Duration.ofMinutes(1));
        ADMIN.record(path(upper.party), places("贵阳市"));
        assertThat(upper.admin.post("tiers", dealer("旧址烟酒", "汕头市")).faults()).containsExactly("tiers.place-beyond");
    }

    @Test
    void aConfirmedDeliveryEndsTheSendersPlaceAndABrandCanHideTheTerritory() {
        String party = ADMIN.record("tiers", dealer("静默商行", "汕头市")).getString("party");
        ship(0, party);
        assertThat(fitting(0, "CN-SC")).containsExactly("CN-SC");
        assertThat(way(0).territoryHidden()).isFalse();

        pass(Duration.ofMinutes(1));
        BRAND.organisation.as(
                Role.BRAND_ADMIN,
                () -> APPLICATION.the(DeliveryConfirmationService.class).confirm(new PartyId(party), BatchRef.NONE));
        hideTerritories(true);

        assertThat(fitting(0, "CN-SC")).isEmpty();
        assertThat(way(0).origin()).isEqualTo(SHANTOU);
        assertThat(way(0).territoryHidden()).isTrue();
        hideTerritories(false);
    }

    private static void hideTerritories(boolean hidden) {
        BRAND.organisation.as(Role.BRAND_ADMIN, () -> {
            APPLICATION.the(BrandPresentationService.class).hideTerritories(hidden);
            return true;
        });
    }

    /** Other tests share the clock, and their licences would run out. */
    private static void ageRevocation(String party, Duration by) {
        TestSessions.inTransaction(BRAND.organisation.id(), session -> {
            Sql.of("UPDATE territory SET revoke_at = revoke_at - ? WHERE party = ?", by.toMillis(), party)
                    .execute(session);
            return true;
        });
        pass(Duration.ofMinutes(2));
        APPLICATION.upkeep();
        APPLICATION.settle();
    }

    /** The verdict judges at the time of the last block, which a new product makes. */
    private static void pass(Duration time) {
        APPLICATION.clock().move(time);
        BRAND.product("Later");
    }

    private void ship(int item, String party) {
        ADMIN.record("shipments", bottles.items(item, item).and("to", party).in("CN-SC"));
    }

    private ItemExpectedLocation way(int item) {
        return APPLICATION
                .the(VerdictService.class)
                .look(bottles.code(item))
                .checked()
                .orElseThrow()
                .way();
    }

    private List<String> fitting(int item, String... typed) {
        ItemExpectedLocation way = way(item);
        return Stream.of(typed)
                .filter(area -> way.fit(CheckLocation.named(area)) == ItemExpectedLocation.Fit.INSIDE)
                .toList();
    }

    private static Body scope(Duration since, String region) {
        return TestPartner.scope("receive", "sell")
                .and("regions", List.of(region))
                .and("from", APPLICATION.clock().millis() - since.toMillis());
    }

    private static Body places(String... places) {
        return Body.of("places", List.of(places));
    }

    private static Body dealer(String name, String... places) {
        return places(places).and("name", name).and("preset", "DISTRIBUTOR");
    }

    private static Member admit(ApiClient patron, Body partner, String login) {
        JsonObject admitted = patron.record("tiers", partner.and("login", login + "@territories.example"));
        InvitationService.Joined joined = (InvitationService.Joined) APPLICATION
                .the(InvitationService.class)
                .accept(admitted.getString("token"), "sorghum from the red river");
        return new Member(
                admitted.getString("party"),
                ApiClient.of(APPLICATION
                        .the(AccountService.class)
                        .byLogin(joined.login())
                        .orElseThrow()));
    }

    private static String path(String party) {
        return "partners/" + party + "/territories";
    }

    private static List<String> territories(ApiClient reader, String party) {
        return reader.list(path(party)).stream()
                .map(row -> texts(row, "areas").toString())
                .toList();
    }

    /** The regions of each authorisation that is not revoked. */
    private static List<String> inForce(String party) {
        return ADMIN.list("partners/authorisations").stream()
                .filter(row -> row.getString("to").equals(party) && !row.getBoolean("revoked"))
                .map(row -> texts(row, "regions").toString())
                .toList();
    }

    private static JsonObject tier(String name) {
        return ADMIN.list("tiers").stream()
                .filter(row -> row.getString("name").equals(name))
                .findFirst()
                .orElseThrow();
    }

    private static List<String> listed(String name, String field) {
        return texts(tier(name), field);
    }

    private static List<String> texts(JsonObject row, String field) {
        return row.getJsonArray(field).getValuesAs(JsonString::getString);
    }

    private static long number(Sql query) {
        return TestSessions.inTransaction(BRAND.organisation.id(), query::number);
    }
}
