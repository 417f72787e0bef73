package com.jitrace.app.web.rest.movement;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.verification.VerdictProofBuilder;
import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.insight.monthly.MonthlyReport;
import com.jitrace.app.insight.monthly.MonthlyReportService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.notification.Notification;
import com.jitrace.app.organisation.notification.UserNotificationReader;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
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
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A distiller records returns, transfers and sales for dealers that never sign in. */
@Tag("deep-rest")
class PartnerStepsIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Baijiu");
    private static final String SHANTOU = dealer("汕头金叶", "广东省汕头市");
    private static final String SHENZHEN = dealer("深圳鹏城", "广东省深圳市");

    private final Batch bottles = BRAND.released(BRAND.product("Bottle"), 12);

    private static String dealer(String name, String territory) {
        Reply admitted = BRAND.admin
                .post(
                        "tiers",
                        Body.of("name", name).and("preset", "DISTRIBUTOR").and("places", List.of(territory)))
                .expect(202);
        BRAND.admin.certified(admitted);
        return admitted.object().getString("party");
    }

    private String number(String end) {
        return "X" + bottles.ref() + end;
    }

    /** Two cases of six on one pallet, with the brand's own numbers. */
    private void shipPalletToShantou() {
        BRAND.admin.record("packings", bottles.items(0, 5).and("sscc", number("01")));
        BRAND.admin.record("packings", bottles.items(6, 11).and("sscc", number("02")));
        BRAND.admin.record("packings", Body.codes(number("01"), number("02")).and("sscc", number("P1")));
        BRAND.admin.record("shipments", Body.codes(number("P1")).and("to", SHANTOU));
    }

    private String place(int bottle, String division) {
        Reply answer = ApiClient.VISITOR
                .get("items/" + bottles.gtin() + "/" + bottles.code(bottle) + "?division=" + division)
                .expect(200);
        VerdictProofBuilder verdictProofBuilder = APPLICATION.the(VerdictProofBuilder.class);
        CheckpointSigners signers = new CheckpointSigners(
                Genesis.parse(verdictProofBuilder.genesis()),
                ValidatorSuccession.parse(verdictProofBuilder.succession()));
        assertThat(VerdictProofVerifier.check(
                                signers,
                                LooseJsonReader.read(answer.bytes()),
                                new PrintedItemLabel("", bottles.code(bottle)))
                        .status())
                .isIn("released", "sold");
        return answer.object().getString("state");
    }

    @Test
    void afterATransferOnlyTheSecondDealersTerritoryCounts() {
        shipPalletToShantou();
        assertThat(List.of(place(0, "CN-4405"), place(0, "CN-4403"))).containsExactly("MATCH", "MISMATCH");

        Body transfer = Body.codes(number("01").toLowerCase(Locale.ROOT)).and("to", SHENZHEN);
        Reply twice = BRAND.admin.post("shipments", transfer);
        assertThat(twice.faults()).containsExactly("capture.under-way");
        assertThat(twice.text()).contains("on the way to 汕头金叶");
        assertThat(BRAND.user.record("partner-transfers", transfer).getInt("items"))
                .isEqualTo(6);

        assertThat(List.of(place(0, "CN-4405"), place(0, "CN-4403"))).containsExactly("MISMATCH", "MATCH");
        assertThat(List.of(place(6, "CN-4405"), place(6, "CN-4403"))).containsExactly("MATCH", "MISMATCH");
        assertThat(BRAND.user.post("partner-transfers", transfer).faults()).containsExactly("capture.with-addressee");

        // the case has kept its number, and now moves as a whole
        assertThat(BRAND.user
                        .record("partner-returns", Body.codes(number("01")))
                        .getInt("items"))
                .isEqualTo(6);
        BRAND.user.record("shipments", Body.codes(number("01")).and("to", SHANTOU));
        assertThat(place(5, "CN-4405")).isEqualTo("MATCH");
        BRAND.assertRebuildsTheSame();
    }

    @Test
    void aCaseComesBackFromItsPalletAndTheRestIsHandedOn() {
        shipPalletToShantou();
        BRAND.user.record("partner-returns", bottles.items(0, 5).in("四川省宜宾市"));
        BRAND.user.record("partner-transfers", Body.of("unit", number("P1")).and("to", SHENZHEN));
        BRAND.user.record("sales", Body.codes(number("01")).in("CN-SC"));

        assertThat(List.of(place(0, "CN-4403"), place(6, "CN-4403"))).containsExactly("SOLD", "MATCH");
        assertThat(BRAND.user.get("search?q=" + number("02")).text()).contains(number("02"));
    }

    @Test
    void aReportedSaleKeepsItsDayAndCountsForItsDealer() {
        BRAND.admin.record("shipments", bottles.items(0, 5).and("to", SHANTOU));
        BRAND.admin.record("shipments", bottles.items(6, 11).and("to", SHENZHEN));
        APPLICATION.clock().move(Duration.ofDays(5));
        Map<String, Long> before = salesOfTheMonth();
        LocalDate day = TimeZones.day(APPLICATION.clock().millis(), "CN-GD").minusDays(4);
        String file = BRAND.user
                .csv(
                        "imports?act=partner-sale&zone=Asia/Shanghai",
                        "瓶码,城市,销售日期",
                        bottles.code(0) + ",汕头市," + day,
                        bottles.code(1) + ",汕头市," + day,
                        bottles.code(6) + ",汕头市," + day)
                .expect(201)
                .object()
                .getString("id");
        BRAND.user.record("imports/" + file + "/commits", Body.EMPTY);

        assertThat(place(0, "CN-4405")).isEqualTo("SOLD");
        assertThat(bottles.verdict(0).getJsonObject("sale").getString("date")).isEqualTo(day.toString());
        assertThat(salesOfTheMonth())
                .containsEntry("汕头金叶", before.getOrDefault("汕头金叶", 0L) + 2)
                .containsEntry("深圳鹏城", before.getOrDefault("深圳鹏城", 0L) + 1);
        assertThat(BRAND.user
                        .post("partner-sales", bottles.items(0, 0).in("CN-GD"))
                        .faults())
                .containsExactly("capture.sold");
        assertThat(BRAND.user
                        .post("partner-sales", bottles.items(2, 2).in("CN-GD").and("at", "2999-01-01T00:00:00Z"))
                        .faults())
                .containsExactly("capture.reported-time");
    }

    private static Map<String, Long> salesOfTheMonth() {
        MonthlyReportService monthlyReportService = APPLICATION.the(MonthlyReportService.class);
        return BRAND
                .organisation
                .as(
                        Role.BRAND_ADMIN,
                        () -> monthlyReportService.read(
                                monthlyReportService.choices().getFirst().toString(), Texts.in(Language.ENGLISH)))
                .partners()
                .stream()
                .collect(Collectors.toMap(
                        MonthlyReport.Line::name, line -> line.now().measures().sold()));
    }

    @Test
    void nothingIsRecordedForAPartnerThatRecordsItselfOrByAnybodyButTheBrand() {
        TestPartner shop = BRAND.newPartner("Shop");
        shop.authorise(TestPartner.scope("receive", "sell"));
        shop.holds(bottles.items(0, 1));
        BRAND.admin.record("shipments", bottles.items(2, 3).and("to", SHANTOU));

        assertThat(BRAND.user.post("partner-returns", bottles.items(0, 0)).faults())
                .containsExactly("capture.partner-records");
        assertThat(BRAND.user.post("partner-returns", bottles.items(4, 4)).faults())
                .containsExactly("capture.not-with-partner");
        shop.distributor.post("partner-returns", bottles.items(2, 2)).expect(403);
        TestBrand.shared()
                .admin
                .post("partner-returns", Body.codes(bottles.code(2)))
                .expect(422);

        BRAND.admin
                .post("arrivals/silent-partners", Body.of("partner", shop.party).and("silent", true))
                .expect(204);
        BRAND.user.record("partner-transfers", bottles.items(0, 0).and("to", SHENZHEN));
        BRAND.user.record("partner-returns", bottles.items(1, 2));
        assertThat(place(0, "CN-4403")).isEqualTo("MATCH");
        BRAND.user.record("sales", bottles.items(1, 2).in("CN-SC"));
    }

    @Test
    void aRecallTellsEachSellerItsSoldItemsAndLetsGoodsOnlyComeBack() {
        TestPartner shop = BRAND.newPartner("Pump shop");
        shop.authorise(TestPartner.scope("receive", "sell", "return"));
        shop.holds(bottles.items(0, 3));
        shop.distributor.record(
                "sales", bottles.items(0, 3).in(TestPartner.REGION).and("city", "Hamburg"));
        shop.distributor.record("returns", bottles.items(1, 1));
        BRAND.admin.record("shipments", bottles.items(4, 7).and("to", SHANTOU));
        BRAND.user.record("partner-sales", bottles.items(4, 4).in("汕头市"));
        BRAND.approved("recalls", bottles.items(0, 2).and("reason", "Glass").and("remedy", "Return it"));
        BRAND.approved("recalls", bottles.items(4, 7).and("reason", "Glass").and("remedy", "Return it"));
        APPLICATION.settleAndPublish();

        assertThat(chased(shop.distributor)).containsExactly(shop.party + " 0-0 Hamburg", shop.party + " 2-2 Hamburg");
        assertThat(chased(BRAND.admin)).containsExactly(SHANTOU + " 4-4 汕头市");
        assertThat(notifications(shop.organisation, Role.DISTRIBUTOR)).containsOnlyOnce("recall.sold");
        assertThat(shop.organisation.as(Role.DISTRIBUTOR, APPLICATION.the(UserNotificationReader.class)::unseen))
                .map(news -> news.sentence(Texts.in(Language.ENGLISH)))
                .anyMatch(news -> news.startsWith("Bottle · A recall concerns goods that you hold"));
        assertThat(BRAND.user
                        .post("partner-transfers", bottles.items(5, 5).and("to", SHENZHEN))
                        .faults())
                .containsExactly("capture.only-back");
        BRAND.user.record("partner-returns", bottles.items(5, 7));
    }

    private List<String> chased(ApiClient seller) {
        return seller.list("recalled-sales").stream()
                .filter(sale -> sale.getString("batch").equals(bottles.ref()))
                .map(sale -> "%s %d-%d %s"
                        .formatted(
                                sale.getString("seller"),
                                sale.getInt("first"),
                                sale.getInt("last"),
                                sale.getString("city")))
                .toList();
    }

    private static List<String> notifications(TestOrganisation organisation, Role role) {
        return organisation
                .as(role, () -> APPLICATION.the(UserNotificationReader.class).unseen())
                .stream()
                .map(Notification::kind)
                .toList();
    }

    @Test
    void aWorkshopWithTheItemInHandReportsItsSaleAndRecordsItsWork() {
        TestPartner workshop = BRAND.newPartner("Workshop");
        workshop.authorise(TestPartner.scope("receive"));
        BRAND.admin.record("shipments", bottles.items(0, 1).and("to", SHANTOU));
        APPLICATION.clock().move(Duration.ofDays(1));
        LocalDate today = TimeZones.day(APPLICATION.clock().millis(), "CN-GD");
        Body sale = Body.of("code", bottles.code(0))
                .and("day", today.minusDays(1).toString())
                .in("汕头市");
        Body entry = Body.of("code", bottles.code(0))
                .and("kind", "REPAIR")
                .and("day", today.toString())
                .and("words", "New seal");
        assertThat(workshop.distributor.post("service-entries/sales", sale).faults())
                .containsExactly("care.not-a-workshop");
        BRAND.admin.post("workshops", Body.of("party", workshop.party).and("appointed", true));

        assertThat(workshop.distributor.post("service-entries", entry).faults()).containsExactly("care.not-sold");
        assertThat(workshop.distributor
                        .post("service-entries/sales", sale.and("day", "2001-01-01"))
                        .faults())
                .containsExactly("care.sale-day");
        assertThat(workshop.distributor
                        .post("service-entries/sales", sale.and("code", bottles.code(2)))
                        .faults())
                .as("it is in the brand's own stock")
                .containsExactly("care.sale-not-reportable");
        workshop.distributor.post("service-entries/sales", sale).expect(204);
        assertThat(workshop.distributor.post("service-entries/sales", sale).faults())
                .containsExactly("care.sold-already");
        APPLICATION.settleAndPublish();

        workshop.distributor.post("service-entries", entry).expect(204);
        assertThat(bottles.verdict(0).getJsonObject("sale").getString("date"))
                .isEqualTo(today.minusDays(1).toString());
        assertThat(notifications(BRAND.organisation, Role.BRAND_ADMIN)).containsOnlyOnce("workshop.sale");

        BRAND.approved("recalls", bottles.items(1, 1).and("reason", "Seal").and("remedy", "Have it replaced"));
        workshop.distributor
                .post("service-entries/sales", sale.and("code", bottles.code(1)))
                .expect(204);
        APPLICATION.settleAndPublish();
        assertThat(chased(BRAND.admin)).containsExactly(SHANTOU + " 1-1 汕头市");
        workshop.distributor
                .post("service-entries", entry.and("code", bottles.code(1)))
                .expect(204);
    }

    @Test
    void aLineAndAFileOfShipmentsTakeOwnNumbers() {
        String file = BRAND.user
                .csv(
                        "imports?act=pack",
                        "code,into",
                        bottles.code(0) + "," + number("01"),
                        bottles.code(1) + "," + number("01"))
                .expect(201)
                .object()
                .getString("id");
        BRAND.user.record("imports/" + file + "/commits", Body.EMPTY);
        file = BRAND.user
                .csv("imports?act=ship", "箱码,收货方", number("01") + ",汕头金叶")
                .expect(201)
                .object()
                .getString("id");
        assertThat(BRAND.user.record("imports/" + file + "/commits", Body.EMPTY).getInt("items"))
                .isEqualTo(2);

        assertThat(BRAND.user
                        .post("packings", bottles.items(2, 2).and("sscc", number("01")))
                        .faults())
                .containsExactly("capture.sscc-in-use");
        assertThat(BRAND.user
                        .post("packings", bottles.items(2, 2).and("sscc", bottles.gtin()))
                        .faults())
                .containsExactly("capture.sscc-is-gtin");
        assertThat(BRAND.user
                        .post("packings", bottles.items(2, 2).and("sscc", "34012345000000001"))
                        .faults())
                .as("an SSCC that has lost a digit")
                .containsExactly("capture.sscc");
        assertThat(BRAND.admin
                        .get("/epcis/events?MATCH_anyEPC=https://id.gs1.org/01/" + bottles.gtin() + "/21/"
                                + bottles.code(0))
                        .expect(200)
                        .text())
                .contains("urn:jitrace:unit:")
                .doesNotContain("/00/" + number("01"));
    }
}
