package com.jitrace.app.consumer.scananalysis;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.channel.flow.ChannelMapFilter;
import com.jitrace.app.channel.flow.ChannelViewService;
import com.jitrace.app.channel.flow.PartnerDiversionRank;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.goods.mark.GoodsMarkKind;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestSessions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The channel map shows the same from its sums as from the checks themselves. */
@Tag("mysql")
class ChannelSumsTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final Databases DATABASES = APPLICATION.the(Databases.class);
    private static final ChannelViewService CHANNELS = APPLICATION.the(ChannelViewService.class);
    private static final List<String> CITIES = List.of("CN-4403", "CN-4401", "CN-3301", "CN-SC", "FR-GES", "IT-25", "");
    private static final List<Integer> PERIODS = List.of(1, 7, 33, 64, 90, ChannelMapFilter.DAYS_MAX);
    private static final int PARTNERS = 9;
    private static final int LEADERS = 2;

    private final TestOrganisation brand = TestOrganisation.brand(APPLICATION, "Summed");
    private final Random random = new Random(7);

    @AfterEach
    void settle() {
        APPLICATION.settle();
    }

    @Test
    void checksCorrectionsAndMarksChangeTheSumsAsTheyChangeTheSightings() {
        store(300, 100);
        store(200, 100);
        assertSumsAreRight();

        DATABASES.inTransaction(brand.id(), () -> {
            APPLICATION
                    .the(CheckSightingRepository.class)
                    .where(Sql.of("item_index % 5 = 0"))
                    .with(CheckConcern.OUTSIDE)
                    .changeTo(CheckConcern.LOST);
            APPLICATION
                    .the(CheckSightingRepository.class)
                    .where(Sql.of("item_index % 7 = 0 AND place = 'IT-25'"))
                    .delete();
            return true;
        });

        assertSumsAreRight();
    }

    @Test
    void checksOfAnEarlierReleaseAreCountedUntilTheirSumsAreMadeWhileFurtherOnesArrive() {
        store(200, 20);
        storeWithoutSums();
        assertThat(usesSums()).isFalse();
        assertThat(brand.as(Role.BRAND_USER, () -> CHANNELS.outside(all(1))).items())
                .isGreaterThan(12_000);

        while (!DATABASES.inTransaction(
                brand.id(), APPLICATION.the(ChannelMapTotalsRepository.Factory.class)::addPortion)) {
            store(10, 20);
        }

        assertSumsAreRight();
    }

    @Test
    void theChoreMakesMissingSums() {
        store(50, 20);
        storeWithoutSums();

        APPLICATION.clock().move(Duration.ofMinutes(4));
        APPLICATION.upkeep();

        assertSumsAreRight();
    }

    @Test
    void sumsAreForgottenWithTheirSightings() {
        Sql old = Sql.of(
                "SELECT COUNT(*) FROM channel_sum WHERE first_day < ?", today() - CheckBulkWriteRepository.KEPT_DAYS);
        store(List.of(check(
                1,
                today() - CheckBulkWriteRepository.KEPT_DAYS - 1,
                new CheckCountIncrement.Reader("IT-25"),
                "IT-25")));
        assertThat(TestSessions.readOnly(brand.id(), old::number)).isPositive();

        store(List.of(check(1, today(), new CheckCountIncrement.Reader("FR-GES"), "FR-GES")));

        assertThat(TestSessions.readOnly(brand.id(), old::number)).isZero();
        assertSumsAreRight();
    }

    @Test
    void aCheckOfTomorrowDoesNotHideItsItemToday() {
        store(List.of(
                check(1, today(), new CheckCountIncrement.Reader("IT-25"), "IT-25"),
                check(1, today() + 1, new CheckCountIncrement.Reader("FR-GES"), "FR-GES")));

        assertThat(brand.as(Role.BRAND_USER, () -> CHANNELS.outside(all(1))).items())
                .isOne();
    }

    /** Like the earlier release; more items than a portion has, between the two batches of {@link #check}. */
    private void storeWithoutSums() {
        TestSessions.inTransaction(brand.id(), session -> {
            Sql.of(
                            "INSERT INTO check_day (epoch_day, product_id, place, checks) VALUES (?, 'p', 'ES-MD', 12000)",
                            today())
                    .execute(session);
            Sql.insert(
                    session,
                    "INSERT INTO item_sighting (ref, item_index, holder, place, guessed, concern, product_id, lot, origin, epoch_day)",
                    IntStream.range(0, 12_000)
                            .mapToObj(item ->
                                    List.of("MMMMM", item, "h", "ES-MD", false, "OUTSIDE", "p", "", "FR-GES", today()))
                            .toList(),
                    "");
            return true;
        });
    }

    /** Some have a guessed place, and some name or correct their place afterwards. */
    private void store(int count, int days) {
        List<CountedCheck> checks = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            int item = random.nextInt(120);
            long day = today() - random.nextInt(days);
            String area = CITIES.get(random.nextInt(CITIES.size()));
            String other = CITIES.get(random.nextInt(CITIES.size() - 1));
            CountedCheck named = check(item, day, new CheckCountIncrement.Reader(AreaHierarchy.region(area)), area);
            CountedCheck guessed = new CountedCheck(
                    named.item(), day, new CheckCountIncrement.Reader(""), AreaHierarchy.region(area), named.source());
            checks.addAll(
                    switch (random.nextInt(4)) {
                        case 0 -> List.of(named);
                        case 1 -> List.of(guessed);
                        case 2 ->
                            List.of(
                                    guessed,
                                    later(guessed, new CheckCountIncrement.Placed(AreaHierarchy.region(other)), other));
                        default ->
                            List.of(
                                    named,
                                    later(
                                            named,
                                            new CheckCountIncrement.Corrected(
                                                    AreaHierarchy.region(other), named.location()),
                                            other));
                    });
        }
        checks.sort(Comparator.comparingLong(CountedCheck::epochDay));
        store(checks);
    }

    private void store(List<CountedCheck> checks) {
        APPLICATION.the(ConsumerCheckRecorder.class).store(brand.id(), checks);
    }

    private static CountedCheck later(CountedCheck first, CheckCountIncrement addition, String area) {
        return new CountedCheck(
                first.item(),
                first.epochDay(),
                addition,
                first.guessedRegion(),
                first.source(),
                CheckLocation.named(area));
    }

    /** The first partner has the most items, but only two networks check them. */
    private CountedCheck check(int item, long day, CheckCountIncrement addition, String area) {
        int partner = item % 3 == 0 ? 0 : item % PARTNERS;
        ItemExpectedLocation way = new ItemExpectedLocation(
                new PartyId("%032d".formatted(partner)),
                true,
                "CN-4403",
                Set.of("CN-4403"),
                false,
                false,
                GoodsMarkKind.NONE);
        return new CountedCheck(
                new CheckedItem(
                        brand.id(),
                        new BatchRef(item % 2 == 0 ? "ZZZZZ" : "11111"),
                        item,
                        new ProductId("p"),
                        "",
                        ItemState.RELEASED,
                        0,
                        way),
                day,
                addition,
                "",
                SourceNetwork.of("10.1." + random.nextInt(partner == 0 ? 2 : 200) + ".1"),
                CheckLocation.named(area));
    }

    private void assertSumsAreRight() {
        assertThat(usesSums()).isTrue();
        List<Object> fromSums = everyPeriod(filter -> CHANNELS.leaders(filter, LEADERS));
        setStage(ChannelMapTotalsRepository.Stage.CHECKS);
        List<Object> counted = everyPeriod(
                filter -> CHANNELS.partners(filter).stream().limit(LEADERS).toList());
        setStage(ChannelMapTotalsRepository.Stage.COMPLETE);
        assertThat(fromSums).containsExactlyElementsOf(counted);
        assertThat(brand.as(Role.BRAND_USER, () -> CHANNELS.cityFlows(all(90)))).isNotEmpty();
    }

    private List<Object> everyPeriod(Function<ChannelMapFilter, List<PartnerDiversionRank>> leaders) {
        return brand.as(
                Role.BRAND_USER,
                () -> PERIODS.stream()
                        .map(ChannelSumsTest::all)
                        .flatMap(filter -> Stream.<Object>of(
                                CHANNELS.places(filter),
                                CHANNELS.cities(filter),
                                CHANNELS.flows(filter),
                                CHANNELS.cityFlows(filter),
                                CHANNELS.days(filter),
                                CHANNELS.outside(filter),
                                leaders.apply(filter)))
                        .toList());
    }

    private void setStage(ChannelMapTotalsRepository.Stage stage) {
        TestSessions.inTransaction(
                brand.id(), Sql.of("UPDATE channel_sum_progress SET stage = ?", stage.name())::update);
    }

    private boolean usesSums() {
        return DATABASES.inTransaction(
                brand.id(), () -> APPLICATION.the(ChannelMapTotalQueries.class).areUsable(today()));
    }

    private static ChannelMapFilter all(int days) {
        return new ChannelMapFilter(days, ProductId.NONE, "", "");
    }

    private static long today() {
        return Duration.ofMillis(APPLICATION.clock().millis()).toDays();
    }
}
