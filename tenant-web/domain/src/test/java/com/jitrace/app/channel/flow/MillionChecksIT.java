package com.jitrace.app.channel.flow;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.channel.alert.AlertFilter;
import com.jitrace.app.channel.alert.AlertQueries;
import com.jitrace.app.channel.detection.AlertThresholdService;
import com.jitrace.app.channel.detection.ThresholdDryRun;
import com.jitrace.app.consumer.scananalysis.AlertThresholds;
import com.jitrace.app.consumer.scananalysis.CheckCountIncrement;
import com.jitrace.app.consumer.scananalysis.SuspicionLevel;
import com.jitrace.app.consumer.scananalysis.SuspicionScore;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.rules.Ratio;
import com.jitrace.rules.ReferenceWork;
import com.jitrace.rules.TestSize;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A brand with a million checks in a year (a tenth in the small size): what its pages read, its dry run, and the model of one check. */
@Tag("benchmark")
class MillionChecksIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestOrganisation BRAND = TestOrganisation.brand(APPLICATION, "Much checked");
    private static final int CHECKS = TestSize.of("checks.stored", 1_000_000, 100_000);
    private static final int ROUNDS = 5;

    private final ChannelViewService channelViewService = APPLICATION.the(ChannelViewService.class);
    private final AlertQueries alertQueries = APPLICATION.the(AlertQueries.class);

    @BeforeAll
    static void fill() {
        long today = Duration.ofMillis(APPLICATION.clock().millis()).toDays();
        new YearOfChecks(BRAND.id(), CHECKS, today).fill();
        // the server would update the statistics only some seconds after so many new rows
        TestSessions.inTransaction(
                BRAND.id(),
                session -> Sql.of("ANALYZE TABLE item_check_day, check_day, item_sighting, alert")
                        .texts(session));
        APPLICATION.clock().move(Duration.ofMinutes(4));
        long begin = System.nanoTime();
        APPLICATION.upkeep();
        System.out.printf("%,d checks get their sums in %d ms%n", CHECKS, (System.nanoTime() - begin) / 1_000_000);
    }

    /** {@code -Djitrace.load.release} names a built checkout, whose queries read the same tables. */
    @Test
    @EnabledIfSystemProperty(named = "jitrace.load.release", matches = ".+")
    void aYearsMapIsReadFasterThanByTheRelease() throws IOException {
        ChannelMapFilter year = new ChannelMapFilter(365, ProductId.NONE, "", "");
        try (ReleasedChannelQueries release =
                new ReleasedChannelQueries(Path.of(System.getProperty("jitrace.load.release")))) {
            long today = Duration.ofMillis(APPLICATION.clock().millis()).toDays();
            long released = median("the release's year", () -> {
                assertThat(channelViewService.choices(year).partners()).isNotEmpty();
                APPLICATION.the(Databases.class).inTransaction(BRAND.id(), () -> release.readPage(year.days(), today));
            });
            Ratio.atMost(
                    "a year's map to the release's",
                    (double) median("a year", () -> readChannels(year)),
                    (double) released,
                    0.18,
                    0.2);
        }
    }

    /** Without a filter the page reads sums. */
    @ParameterizedTest
    @CsvSource({"30, 1.5", "90, 2", "365, 3.3"})
    void thePageChannelsIsReadInTime(int days, double timesMax) {
        ChannelMapFilter filter = new ChannelMapFilter(days, ProductId.NONE, "", "");
        measure("channels, " + days + " days", timesMax, () -> readChannels(filter));
    }

    @Test
    void itsFiltersAreReadInTime() {
        measure(
                "channels, a product's year",
                9,
                () -> readChannels(new ChannelMapFilter(365, new ProductId(YearOfChecks.id(7)), "", "")));
        measure(
                "channels, a partner's year",
                7,
                () -> readChannels(new ChannelMapFilter(365, ProductId.NONE, YearOfChecks.id(9), "")));
    }

    /** All that the page reads. */
    private void readChannels(ChannelMapFilter filter) {
        assertThat(channelViewService.choices(filter).partners()).isNotEmpty();
        assertThat(channelViewService.places(filter)).isNotEmpty();
        assertThat(channelViewService.cityFlows(filter)).isNotEmpty();
        assertThat(channelViewService.leaders(filter, 6)).isNotEmpty();
        assertThat(channelViewService.days(filter)).isNotEmpty();
        assertThat(channelViewService.outside(filter).items()).isPositive();
    }

    @Test
    void theWholeRankingIsReadInTime() {
        measure(
                "all partners, a year",
                19,
                () -> assertThat(channelViewService.partners(new ChannelMapFilter(365, ProductId.NONE, "", "")))
                        .isNotEmpty());
    }

    @Test
    void allChecksAreInTheSums() {
        List<DailyCheckTotals> days = BRAND.as(
                Role.BRAND_USER, () -> channelViewService.days(new ChannelMapFilter(365, ProductId.NONE, "", "")));
        assertThat(days.stream().mapToLong(day -> day.checks().all()).sum()).isEqualTo(CHECKS);
    }

    @Test
    void alertsAreReadInTime() {
        measure("alerts of the overview", 0.3, () -> {
            assertThat(alertQueries.readOpenCount().all()).isEqualTo(YearOfChecks.ALERTS);
            assertThat(alertQueries.strongestOpen(5)).hasSize(5);
        });
        AlertFilter searched = new AlertFilter(
                true, Optional.empty(), "", AlertFilter.Assignee.ANYONE, "Partner", AlertFilter.Order.STRONGEST);
        measure("page 90 of a search in the alerts", 0.5, () -> {
            assertThat(alertQueries.readOpenCount().all()).isEqualTo(YearOfChecks.ALERTS);
            assertThat(alertQueries.partners()).hasSize(YearOfChecks.PARTNERS);
            assertThat(alertQueries.page(searched, ListQuery.page(90)).rows()).isNotEmpty();
        });
    }

    @Test
    void aDryRunEndsInTime() {
        AlertThresholdService alertThresholdService = APPLICATION.the(AlertThresholdService.class);
        measure("dry run", 95, () -> {
            ThresholdDryRun run = alertThresholdService.dryRun(AlertThresholds.DEFAULT);
            assertThat(run.checkedItems()).isGreaterThan(CHECKS / 2);
            assertThat(run.alerts()).isPositive();
        });
    }

    /** Codes that are checked 200 times in 50 days and regions, which is the most that a score remembers. */
    @Test
    void theModelOfACheckCostsLittle() {
        List<CheckCountIncrement.Reader> readers = IntStream.range(0, 200)
                .mapToObj(check -> new CheckCountIncrement.Reader("XX-" + check / 4))
                .toList();
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        long begin = threads.getCurrentThreadCpuTime();
        for (int code = 0; code < CHECKS / readers.size(); code++) {
            SuspicionScore score = SuspicionScore.ZERO;
            for (int check = 0; check < readers.size(); check++) {
                score = score.on(1 + check / 4).plus(readers.get(check), false, AlertThresholds.DEFAULT);
            }
            assertThat(score.level()).isEqualTo(SuspicionLevel.RED);
        }
        long nanos = (threads.getCurrentThreadCpuTime() - begin) / CHECKS;
        ReferenceWork.atMost("the model of 1,000 checks", nanos / 1e3, 0.017, 0.01);
    }

    private static void measure(String what, double timesMax, Runnable work) {
        ReferenceWork.atMost(what, (double) median(what, work), timesMax);
    }

    /** In milliseconds. */
    private static long median(String what, Runnable work) {
        long[] millis = new long[ROUNDS];
        for (int round = 0; round < ROUNDS; round++) {
            millis[round] = BRAND.as(Role.BRAND_ADMIN, () -> {
                long begin = System.nanoTime();
                work.run();
                return (System.nanoTime() - begin) / 1_000_000;
            });
        }
        long first = millis[0];
        Arrays.sort(millis);
        System.out.printf(
                "%,d checks, %s: first %d ms, median %d ms, worst %d ms%n",
                CHECKS, what, first, millis[ROUNDS / 2], millis[ROUNDS - 1]);
        return millis[ROUNDS / 2];
    }
}
