package com.jitrace.app.web.rest.alert;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.channel.alert.AlertRepository;
import com.jitrace.app.channel.casework.CaseworkService;
import com.jitrace.app.consumer.report.ProblemReport;
import com.jitrace.app.consumer.report.ProblemReportDescription;
import com.jitrace.app.consumer.report.ProblemReportKind;
import com.jitrace.app.consumer.report.ProblemReportService;
import com.jitrace.app.consumer.report.ReportedVerdict;
import com.jitrace.app.consumer.scananalysis.CheckVisitorData;
import com.jitrace.app.consumer.verification.VerdictService;
import com.jitrace.app.consumer.verification.VerdictWording;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.projection.Projector;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** One network checks and reports the goods of an honest shop in Hamburg. */
@Tag("deep-rest")
class OneSourceIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Voices");
    private static final AtomicInteger NETWORKS = new AtomicInteger();
    private static final String TOKYO = "JP-13";

    private final String home = network();
    private final String product = BRAND.product("Tea " + NETWORKS.get());
    private final TestPartner shop = BRAND.newPartner("Tea shop " + NETWORKS.get());
    private final Batch tins = inShop();

    private Batch inShop() {
        shop.authorise(TestPartner.scope("receive", "sell").and("regions", List.of("DE")));
        Batch goods = BRAND.released(product, 45);
        shop.holds(goods.all());
        return goods;
    }

    @Test
    void twentyItemsFromOneNetworkAreCountedButAccuseNobodyUntilAPersonTakesTheCase() {
        IntStream.range(0, 20).forEach(item -> check(item, TOKYO, home + item + "::1"));

        JsonObject alert = only();
        assertThat(alert.getString("strength")).isEqualTo("WEAK");
        assertThat(alert.getString("what")).isEqualTo("20 items of a partner were checked in Tokyo, Japan.");
        assertThat(alert.toString()).doesNotContain(shop.party, shop.organisation.name());
        assertThat(BRAND.user.list("alerts/" + alert.getInt("id") + "/items")).isNotEmpty();
        assertThat(BRAND.user.list("alerts?partner=" + shop.party)).isEmpty();
        assertThat(BRAND.user.list("channels/partners?product=" + product)).isEmpty();
        assertThat(casesOfMonthlyReport()).isZero();
        assertThat(BRAND.user.list("channels/places?product=" + product))
                .extracting(place -> place.getInt("checks"))
                .containsExactly(20);

        take(alert);
        check(20, TOKYO, home + ":1");

        assertThat(only().getString("partner")).isEqualTo(shop.party);
        assertThat(casesOfMonthlyReport()).isOne();
    }

    @Test
    void oneNetworkIsOneVoiceAmongOthers() {
        IntStream.range(0, 20).forEach(item -> check(item, TOKYO, home + ":1"));
        check(20, "FR-IDF", network() + ":1");
        assertThat(only().getString("strength")).as("beside a traveller").isEqualTo("WEAK");

        check(21, TOKYO, network() + ":1");
        assertThat(only().getString("strength") + " " + only().getString("partner"))
                .isEqualTo("MEDIUM " + shop.party);
        assertThat(BRAND.user.list("channels/partners?product=" + product))
                .extracting(rank -> rank.getInt("outside") + " of " + rank.getInt("placedItems"))
                .containsExactly("3 of 3");

        IntStream.range(22, 45).forEach(item -> check(item, TOKYO, network() + ":1"));
        assertThat(only().getString("strength")).isEqualTo("STRONG");
    }

    @Test
    void aNetworkThatChecksEachItemFirstDoesNotSilenceOthers() {
        IntStream.range(0, 5).forEach(item -> check(item, TOKYO, home + ":1"));
        assertThat(only().getString("strength")).isEqualTo("WEAK");
        IntStream.range(0, 5).forEach(item -> check(item, TOKYO, network() + ":1"));

        assertThat(only().getString("strength")).isEqualTo("MEDIUM");
    }

    @Test
    void theChecksOfAnEarlierReleaseCountAsIndependent() {
        IntStream.range(0, 20).forEach(item -> check(item, TOKYO, home + ":1"));
        only();
        TestSessions.inTransaction(BRAND.organisation.id(), session -> {
            Sql.of("UPDATE item_sighting SET source_hash = DEFAULT WHERE ref = ?", tins.ref())
                    .execute(session);
            return true;
        });
        check(20, TOKYO, home + ":1");

        assertThat(only().getString("strength")).isEqualTo("STRONG");
    }

    @Test
    void theSubnetsOfOneHomeTurnNoPageAmberButTenChecksAreNotGreen() {
        for (String region : List.of("DE-BY", "DE-BE", "DE-NW", "DE-SN", "DE-HE")) {
            IntStream.range(0, 12).forEach(subnet -> check(0, region, home + subnet + "::1"));
            nextDay();
        }

        VerdictWording page = Shoppers.read(tins, 0, "DE-HH");
        assertThat(page.colour() + " " + page.label()).isEqualTo("blue Checked often");
        assertThat(only().getString("strength") + only().getString("partner")).isEqualTo("WEAK");
    }

    @Test
    void stolenGoodsAreAStrongAlertFromTheSecondNetwork() {
        BRAND.user
                .post(
                        "goods-marks",
                        Body.of("mark", "STOLEN").and("by", "BATCH").and("goods", List.of(tins.ref())))
                .expect(200);
        IntStream.range(0, 3).forEach(item -> check(item, TOKYO, home + ":1"));
        assertThat(only().getString("strength")).isEqualTo("WEAK");

        check(0, TOKYO, network() + ":1");
        assertThat(only().getString("strength")).isEqualTo("STRONG");
    }

    @Test
    void theReportsOfOneNetworkChangeNoPageUntilAPersonTakesTheCase() {
        for (int day = 0; day < 3; day++) {
            IntStream.range(0, 5).forEach(item -> report(item, home + item + ":0:0:0:1"));
            nextDay();
        }
        assertThat(isGoodNews(0)).isTrue();
        assertThat(only().getString("strength") + only().getString("partner")).isEqualTo("WEAK");

        take(only());
        report(5, home + "0:0:0:0:1");

        assertThat(Shoppers.read(tins, 0, "DE-HH").label()).isEqualTo("Open question");
        assertThat(isGoodNews(5)).as("reported after the case was taken").isTrue();
    }

    @Test
    void takingTheCaseOfAFaultyProductChangesNoPage() {
        report(0, home + "0:0:0:0:1", ProblemReportKind.FAULTY);

        take(only());

        assertThat(isGoodNews(0)).isTrue();
    }

    @Test
    void aReportByRestHasItsSourceAndAskingThePartnerNamesIt() {
        for (int twice = 0; twice < 2; twice++) {
            ApiClient.VISITOR
                    .post(
                            "items/" + tins.gtin() + "/" + tins.code(0) + "/reports",
                            Body.of("kind", "COPIED").and("shop", "Kiosk"))
                    .expect(201);
            nextDay();
        }
        assertThat(only().getString("strength") + only().getString("partner")).isEqualTo("WEAK");

        BRAND.user
                .post(
                        "alerts/" + only().getInt("id") + "/questions",
                        Body.of("words", "Is it yours?").and("withItems", true))
                .expect(204);

        assertThat(only().getString("partner")).isEqualTo(shop.party);
        assertThat(shop.distributor.list("questions")).hasSize(1);
    }

    @Test
    void aSecondNetworkPutsOnlyTheItemInQuestionThatBothReported() {
        IntStream.range(0, 3).forEach(item -> report(item, home + "0:0:0:0:1"));
        report(0, network() + "0:0:0:0:1");

        assertThat(only().getString("strength") + " " + only().getString("partner"))
                .isEqualTo("MEDIUM " + shop.party);
        assertThat(IntStream.range(0, 3).mapToObj(this::isGoodNews)).containsExactly(false, true, true);
    }

    @Test
    void oneNetworkDoesNotFillTheInbox() {
        List<ProblemReportService.Outcome> outcomes = IntStream.range(0, 30)
                .mapToObj(item -> report(item, home + item + ":0:0:0:1"))
                .toList();

        assertThat(outcomes.getLast()).isEqualTo(new ProblemReportService.NotReported(List.of("report.network-full")));
        assertThat(report(0, network() + "0:0:0:0:1")).isInstanceOf(ProblemReportService.Reported.class);
    }

    /** The beginning of the addresses of a new /48. */
    private static String network() {
        return "2001:db8:" + Integer.toHexString(0xe000 + NETWORKS.incrementAndGet()) + ":";
    }

    private void check(int item, String region, String address) {
        APPLICATION
                .the(VerdictService.class)
                .check(
                        Optional.empty(),
                        tins.code(item),
                        CheckLocation.named(region),
                        new CheckVisitorData(address, "Mozilla/5.0 (" + address + ")", true));
    }

    private ProblemReportService.Outcome report(int item, String address) {
        return report(item, address, ProblemReportKind.COPIED);
    }

    private ProblemReportService.Outcome report(int item, String address, ProblemReportKind kind) {
        try (RequestOrigin.Visit visit = new RequestOrigin(address).enter()) {
            return APPLICATION
                    .the(ProblemReportService.class)
                    .report(
                            new ProblemReport.Subject("", tins.code(item), "MATCH"),
                            new ProblemReportDescription(kind, "Seen twice", "", "", ""),
                            List.of(),
                            new ReportedVerdict("en", "{}", new byte[0]));
        }
    }

    /** Vouchers are offered only beside good news. */
    private boolean isGoodNews(int item) {
        return Shoppers.read(tins, item, "DE-HH").isGoodNews();
    }

    private static void take(JsonObject alert) {
        String user = BRAND.organisation.person(Role.BRAND_USER).accountId();
        BRAND.organisation.as(
                Role.BRAND_USER, () -> APPLICATION.the(CaseworkService.class).assign(alert.getInt("id"), user));
    }

    private static void nextDay() {
        APPLICATION.deliverEvents();
        APPLICATION.clock().move(Duration.ofDays(1));
        APPLICATION.certify();
        APPLICATION.the(Projector.class).round();
        APPLICATION.settleAndPublish();
    }

    private long casesOfMonthlyReport() {
        return APPLICATION
                .the(Databases.class)
                .readOnly(
                        BRAND.organisation.id(),
                        () -> APPLICATION.the(AlertRepository.class).countsBetween(0, Long.MAX_VALUE))
                .openedByPartner()
                .getOrDefault(shop.party, 0L);
    }

    private JsonObject only() {
        APPLICATION.deliverEvents();
        List<JsonObject> open = BRAND.user.list("alerts").stream()
                .filter(alert -> alert.getString("product").equals(product))
                .toList();
        assertThat(open).hasSize(1);
        return open.getFirst();
    }
}
