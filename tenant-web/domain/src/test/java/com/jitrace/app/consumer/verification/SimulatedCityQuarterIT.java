package com.jitrace.app.consumer.verification;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.channel.alert.Alert;
import com.jitrace.app.channel.alert.AlertQueries;
import com.jitrace.app.channel.alert.AlertRaisedEvent;
import com.jitrace.app.channel.alert.AlertRepository;
import com.jitrace.app.consumer.scananalysis.CheckHistory;
import com.jitrace.app.consumer.scananalysis.CheckHistoryRepository;
import com.jitrace.app.consumer.scananalysis.CheckVisitorData;
import com.jitrace.app.consumer.scananalysis.CheckedItem;
import com.jitrace.app.consumer.scananalysis.ConsumerCheckRecorder;
import com.jitrace.app.consumer.scananalysis.SimulatedCounting;
import com.jitrace.app.consumer.unsealing.SealStatus;
import com.jitrace.app.goods.mark.GoodsMarkKind;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.CertifiedAuthorisation;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.rules.TestSeed;
import java.time.Duration;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Sends the scans of {@link SimulatedDealers} through the verdict's rules, the counting and the detectors, on the real database. Only the records
 * of dealers and bottles are made up. It prints the figures of docs/protect/alerts.md.
 */
@Tag("deep-app")
class SimulatedCityQuarterIT {

    private static final TestApplication APPLICATION = TestApplication.running();
    private static final int FIRST_ALERTS = 30;
    private static final int MONTH_DAYS = 30;
    private static final String DISTILLERY = "CN-GZ";

    private final long seed = TestSeed.or(1);
    private final SimulatedDealers market = new SimulatedDealers(seed);
    private final TestOrganisation brand = TestOrganisation.brand(APPLICATION, "Distillery");
    private final Databases databases = APPLICATION.the(Databases.class);
    private final long firstDay =
            Duration.ofMillis(APPLICATION.clock().millis()).toDays() - SimulatedDealers.DAYS + 1;
    private final Set<SimulatedDealers.Bottle> checked = new HashSet<>();
    private final Set<Long> pressing = new HashSet<>();
    private int honestWarnings;

    @Test
    void giftsAccuseNobodyAndDivertersComeFirst() throws InterruptedException {
        Map<Integer, List<SimulatedDealers.Scan>> byDay =
                market.scans.stream().collect(Collectors.groupingBy(SimulatedDealers.Scan::day));
        List<Long> causelessByMonth = new ArrayList<>();
        for (int day = 0; day < SimulatedDealers.DAYS; day++) {
            live(day, byDay.getOrDefault(day, List.of()));
            if ((day + 1) % MONTH_DAYS == 0) {
                causelessByMonth.add(newPressingAlerts().stream()
                        .filter(alert -> market.diversions.stream().noneMatch(diversion -> shows(alert, diversion)))
                        .count());
            }
        }

        AlertQueries alertQueries = APPLICATION.the(AlertQueries.class);
        List<Alert> first = brand.as(Role.BRAND_ADMIN, () -> alertQueries.strongestOpen(FIRST_ALERTS));
        List<SimulatedDealers.Diversion> missed = market.diversions.stream()
                .filter(diversion ->
                        first.stream().noneMatch(alert -> shows(alert, diversion) && !alert.withholdsPartner()))
                .toList();
        long honest =
                market.scans.stream().filter(scan -> !scan.bottle().diverted()).count();
        System.out.printf(
                "city quarter, seed %d: %d of %d honest checks warned; medium or strong alerts without cause by month: %s;"
                        + " %d of 20 diverters among the first 30 alerts; %s; missed: %s%n",
                seed,
                honestWarnings,
                honest,
                causelessByMonth,
                20 - missed.size(),
                brand.as(Role.BRAND_ADMIN, alertQueries::readOpenCount),
                missed);

        assertThat(honestWarnings * 1_000L).isLessThanOrEqualTo(honest);
        assertThat(causelessByMonth).isNotEmpty().allMatch(alerts -> alerts <= 5);
        assertThat(missed).hasSizeLessThanOrEqualTo(3);
    }

    /** A bottle's next scan of the day waits until its last one is stored. */
    private void live(int day, List<SimulatedDealers.Scan> scans) throws InterruptedException {
        SimulatedCounting counting =
                new SimulatedCounting(APPLICATION.the(ConsumerCheckRecorder.class), firstDay + day);
        Map<SimulatedDealers.Bottle, Integer> turns = new HashMap<>();
        for (List<SimulatedDealers.Scan> turn : scans.stream()
                .collect(Collectors.groupingBy(
                        scan -> turns.merge(scan.bottle(), 1, Integer::sum), TreeMap::new, Collectors.toList()))
                .values()) {
            databases.readOnly(brand.id(), () -> {
                turn.forEach(scan -> answer(facts(scan), scan, counting));
                return true;
            });
            counting.write();
        }
        APPLICATION.deliverEvents();
    }

    private void answer(VerdictItemFacts facts, SimulatedDealers.Scan scan, SimulatedCounting counting) {
        SimulatedDealers.Bottle bottle = scan.bottle();
        honestWarnings +=
                !bottle.diverted() && Set.of("amber", "red").contains(SimulatedVerdicts.colour(facts, scan.location()))
                        ? 1
                        : 0;
        counting.count(
                new CheckedItem(
                        brand.id(),
                        bottle.ref(),
                        bottle.index(),
                        new ProductId("baijiu"),
                        bottle.ref().value(),
                        facts.status(),
                        0,
                        facts.way()),
                new CheckVisitorData(scan.address(), "Mozilla/5.0 (phone)", true),
                scan.location());
    }

    /** The bottle left the distillery two weeks ago, and its dealer has recorded nothing. */
    private VerdictItemFacts facts(SimulatedDealers.Scan scan) {
        SimulatedDealers.Bottle bottle = scan.bottle();
        PartyId dealer = bottle.dealer().party();
        long now = Duration.ofDays(firstDay + scan.day()).toMillis();
        long shipped = now - Duration.ofDays(14).toMillis();
        ItemState state = ItemState.UNTOLD
                .withStatus(ItemState.RELEASED)
                .withCustody(new ItemState.Custody(new PartyId("brand"), dealer, ""));
        List<DatedJourneyStep> journey = List.of(new DatedJourneyStep(
                new ItemJourneyStep(
                                new ItemJourneyStep.Id(1, 0), bottle.ref(), 0, 0, "ship", new PartyId("brand"), dealer)
                        .at(new ItemJourneyStep.Circumstances(0, "CN", DISTILLERY, ""), 1, shipped),
                "",
                true,
                LocalDate.EPOCH));
        CertifiedAuthorisation authorisation = new CertifiedAuthorisation(
                "",
                new PartyId("brand"),
                dealer,
                List.of("sell"),
                List.of("*"),
                List.of(bottle.dealer().city()),
                0,
                Long.MAX_VALUE);
        SalesTerritoryFinder territories = new SalesTerritoryFinder(
                new PartyId("brand"), new ProductId("baijiu"), Optional.empty(), List.of(authorisation), now);
        return new VerdictItemFacts(
                state,
                bottle.ref().value(),
                false,
                Optional.empty(),
                journey,
                List.of(),
                false,
                Optional.empty(),
                Optional.empty(),
                territories.wayOf(state, journey, false, GoodsMarkKind.NONE),
                territories.markets(List.of()),
                checked.add(bottle)
                        ? CheckHistory.NONE
                        : APPLICATION.the(CheckHistoryRepository.class).of(bottle.ref(), bottle.index(), now),
                false,
                "",
                false,
                ExpectedLabelContent.NONE,
                new RecordFreshness(1, now, now, List.of()),
                SealStatus.UNWATCHED);
    }

    /** Those that have become medium or strong since the last call, also if they are weak again. */
    private List<Alert> newPressingAlerts() {
        return TestSessions.inTransaction(
                brand.id(),
                session -> Sql.of(
                                "SELECT SUBSTRING_INDEX(event_key, ' ', 1) FROM domain_event WHERE type = ? AND event_key NOT LIKE '% WEAK'",
                                AlertRaisedEvent.TYPE)
                        .list(session, row -> row.getLong(1))
                        .stream()
                        .filter(pressing::add)
                        .map(id ->
                                APPLICATION.the(AlertRepository.class).find(id).orElseThrow())
                        .toList());
    }

    private static boolean shows(Alert alert, SimulatedDealers.Diversion diversion) {
        return alert.finding().partner().equals(diversion.dealer().party())
                && alert.finding().destination().equals(Optional.of(diversion.destination()));
    }
}
