package com.jitrace.app.web.rest.year;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.insight.monthly.MonthlyReport;
import com.jitrace.app.insight.monthly.MonthlyReportService;
import com.jitrace.app.insight.numbers.BusinessSummary;
import com.jitrace.app.insight.numbers.GoodsOverviewService;
import com.jitrace.app.insight.numbers.Measures;
import com.jitrace.app.insight.numbers.Rate;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.testing.Body;
import com.jitrace.rules.TestSeed;
import com.jitrace.rules.TestSize;
import jakarta.json.JsonObject;
import java.time.Duration;
import java.time.YearMonth;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Each page's and REST answer's figures for a distiller's seeded year must be those of a plain ledger. */
@Tag("deep-rest")
class YearOfDealersIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final int DEALERS = TestSize.of("year.dealers", 1_300, 120, 18);
    /** Other tests of the process could not go on a year later, so the months pass only where this test runs alone, as in .ci/deep. */
    private static final Duration ROUND = Boolean.getBoolean("year.alone") ? Duration.ofDays(29) : Duration.ofHours(1);

    private static final List<String> MEASURES = List.of(
            "shipped",
            "passedOn",
            "returned",
            "sold",
            "opened",
            "checked",
            "diverted",
            "shippedValue",
            "divertedValue");

    @Test
    @Timeout(value = 40, unit = TimeUnit.MINUTES)
    void eachPageAndAnswerHasTheLedgersFigures() {
        DistillersYear year = new DistillersYear(TestSeed.or(116), DEALERS, ROUND);

        restAgrees(year);
        overviewAgrees(year);
        monthlyReportsAgree(year);
        stockAgrees(year);
        assertThat(year.warnedBuyers * 1_000)
                .as("honest buyers warned, per thousand")
                .isLessThanOrEqualTo(year.honestBuyers);
        year.brand.assertRebuildsTheSame();
        restAgrees(year);
        System.out.printf(
                "year of %d dealers: %s; %d of %d honest buyers warned%n",
                DEALERS, year.ledger.sums(line -> true, line -> "", false), year.warnedBuyers, year.honestBuyers);
    }

    private static void restAgrees(DistillersYear year) {
        assertThat(answer(year, "holder"))
                .isEqualTo(year.ledger.sums(line -> true, line -> line.dealer().party(), true));
        assertThat(answer(year, "month"))
                .isEqualTo(year.ledger.sums(line -> true, line -> line.month().toString(), false));
        assertThat(answer(year, "product"))
                .isEqualTo(year.ledger.sums(
                        line -> true, line -> line.bottle().batch.product(), false));
        Map<String, Long> overRegions = new TreeMap<>();
        answer(year, "region")
                .forEach((key, amount) -> overRegions.merge(key.substring(key.indexOf(' ')), amount, Long::sum));
        assertThat(overRegions).isEqualTo(year.ledger.sums(line -> true, line -> "", false));
    }

    private static Map<String, Long> answer(DistillersYear year, String by) {
        Map<String, Long> figures = new TreeMap<>();
        for (JsonObject row : year.brand.user.list("numbers?months=12&by=" + by)) {
            MEASURES.forEach(measure -> figures.put(
                    row.getString("key") + " " + measure,
                    row.getJsonNumber(measure).longValue()));
        }
        figures.values().removeIf(amount -> amount == 0);
        return figures;
    }

    private static void overviewAgrees(DistillersYear year) {
        long begun = System.nanoTime();
        BusinessSummary summary =
                year.brand.organisation.as(Role.BRAND_USER, APPLICATION.the(GoodsOverviewService.class)::summary);
        System.out.printf("the overview's figures took %d ms%n", (System.nanoTime() - begun) / 1_000_000);

        assertThat(figures(Map.of("", summary.total())))
                .isEqualTo(year.ledger.sums(YearOfDealersIT::isTrade, line -> "", false));
        assertThat(figures(summary.months().stream()
                        .collect(Collectors.toMap(month -> month.month().toString(), BusinessSummary.Month::measures))))
                .isEqualTo(year.ledger.sums(
                        YearOfDealersIT::isTrade, line -> line.month().toString(), false));
        assertThat(summary.total().stock() + summary.total().onTheWay())
                .isEqualTo(year.ledger.bottles.stream()
                        .filter(DealerLedger.Bottle::isInStock)
                        .count());
        assertThat(summary.worst().getFirst().party().value())
                .as("the dealer that sells in the next county")
                .isEqualTo(year.diverter().party());
        assertThat(year.brand.user.list("alerts"))
                .extracting(alert -> alert.getString("kind") + " " + alert.getString("partner", ""))
                .containsExactly("DIVERSION " + year.diverter().party());
    }

    private static void monthlyReportsAgree(DistillersYear year) {
        for (YearMonth month : year.ledger.lines.stream()
                .map(DealerLedger.Line::month)
                .distinct()
                .toList()) {
            MonthlyReport report = year.brand.organisation.as(
                    Role.BRAND_USER,
                    () -> APPLICATION
                            .the(MonthlyReportService.class)
                            .read(month.toString(), Texts.in(Language.CHINESE)));
            assertThat(figures(report.partners().stream()
                            .collect(Collectors.toMap(
                                    MonthlyReport.Line::name, line -> line.now().measures()))))
                    .as("the partners in %s", month)
                    .isEqualTo(year.ledger.sums(
                            line -> isTrade(line) && line.month().equals(month),
                            line -> line.dealer().name(),
                            true));
            assertThat(figures(Map.of("", report.year().total())))
                    .isEqualTo(year.ledger.sums(
                            line -> isTrade(line) && !line.month().isAfter(month), line -> "", false));
            assertThat(report.markets())
                    .as("one scan rate")
                    .singleElement()
                    .extracting(line -> line.now().rate())
                    .isEqualTo(report.total().now().rate())
                    .isEqualTo(new Rate(
                            year.ledger
                                    .sums(line -> line.month().equals(month), line -> "", false)
                                    .getOrDefault(" checked", 0L),
                            report.year().total().netShipped()));
        }
    }

    /** In the figures, in the list of partners, and in the preview of a recall. */
    private static void stockAgrees(DistillersYear year) {
        Map<String, Long> stock = year.ledger.stock(bottle -> true);
        assertThat(year.brand.user.list("numbers?by=holder").stream()
                        .collect(Collectors.toMap(
                                row -> row.getString("key"),
                                row -> (long) row.getInt("stock") + row.getInt("onTheWay"))))
                .containsAllEntriesOf(stock);
        assertThat(year.brand.admin.list("tiers"))
                .isNotEmpty()
                .allSatisfy(row -> assertThat((long) row.getInt("items") - row.getInt("opened"))
                        .isEqualTo(stock.get(row.getString("party"))));

        String product = year.products.getFirst();
        JsonObject reach = year.brand
                .admin
                .post("recalls/simulations", Body.of("product", product))
                .expect(200)
                .object();
        assertThat((long) reach.getInt("onTheWay"))
                .isEqualTo(year.ledger.stock(bottle -> bottle.batch.product().equals(product)).values().stream()
                        .reduce(0L, Long::sum));
    }

    /** The overview and the report's partners have no checks. */
    private static boolean isTrade(DealerLedger.Line line) {
        return !line.measure().equals("checked");
    }

    private static Map<String, Long> figures(Map<String, Measures> rows) {
        Map<String, Long> figures = new TreeMap<>();
        rows.forEach((key, row) -> Map.of(
                        "shipped",
                        row.shipped(),
                        "passedOn",
                        row.passedOn(),
                        "returned",
                        row.returned(),
                        "sold",
                        row.sold(),
                        "opened",
                        row.opened(),
                        "diverted",
                        row.diverted(),
                        "shippedValue",
                        row.shippedValue().longValue(),
                        "divertedValue",
                        row.divertedValue().longValue())
                .forEach((measure, amount) -> figures.put(key + " " + measure, amount)));
        figures.values().removeIf(amount -> amount == 0);
        return figures;
    }
}
