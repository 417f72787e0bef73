package com.jitrace.app.consumer.verification;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.channel.alert.Alert;
import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.AlertQueries;
import com.jitrace.app.channel.alert.AlertRepository;
import com.jitrace.app.channel.alert.AlertStrength;
import com.jitrace.app.consumer.scananalysis.CheckCountIncrement;
import com.jitrace.app.consumer.scananalysis.CheckHistory;
import com.jitrace.app.consumer.scananalysis.CheckHistoryRepository;
import com.jitrace.app.consumer.scananalysis.CheckedItem;
import com.jitrace.app.consumer.scananalysis.ConsumerCheckRecorder;
import com.jitrace.app.consumer.scananalysis.CountedCheck;
import com.jitrace.app.consumer.unsealing.SealStatus;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.goods.mark.GoodsMarkDetails;
import com.jitrace.app.goods.mark.GoodsMarkKind;
import com.jitrace.app.goods.mark.GoodsMarkRepository;
import com.jitrace.app.goods.mark.GoodsMarkedEvent;
import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.event.EventPublisher;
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
 * Sends a {@link SimulatedMarket} through the verdict's rules, the stored checks and the detectors, on the real database. Only the items' records are
 * made up, because the chain would take hours for them. It prints the figures of docs/protect/alerts.md.
 */
@Tag("deep-app")
class SimulatedQuarterIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final int FIRST_ALERTS = 30;
    private static final int MONTHS = 3;

    private final long seed = TestSeed.or(1);
    private final SimulatedMarket market = new SimulatedMarket(seed);
    private final TestOrganisation brand = TestOrganisation.brand(APPLICATION, "Skincare");
    private final Databases databases = APPLICATION.the(Databases.class);
    private final long firstDay =
            Duration.ofMillis(APPLICATION.clock().millis()).toDays();
    private final Map<SimulatedMarket.Lot, Long> lossIds = new HashMap<>();
    private final Set<SimulatedMarket.Item> checked = new HashSet<>();
    private int honestWarnings;

    @Test
    void honestBuyersAreNotWarnedAndTroublesComeFirst() {
        market.scans.stream()
                .collect(Collectors.groupingBy(SimulatedMarket.Scan::day, TreeMap::new, Collectors.toList()))
                .forEach(this::live);

        List<Alert> open = brand.as(
                Role.BRAND_ADMIN, () -> APPLICATION.the(AlertQueries.class).strongestOpen(FIRST_ALERTS));
        List<SimulatedMarket.Trouble> missed = market.troubles.stream()
                .filter(trouble -> open.stream().noneMatch(alert -> shows(alert, trouble)))
                .toList();
        List<Alert> causeless = everPressing().stream()
                .filter(alert -> market.troubles.stream()
                        .noneMatch(trouble -> shows(alert, trouble) || isOfItsGoods(alert, trouble)))
                .toList();
        long honest = market.scans.stream()
                .filter(scan -> scan.honest() && !scan.source().equals(SimulatedMarket.HOSTILE))
                .count();
        List<Alert> slanders = databases
                .inTransaction(
                        brand.id(),
                        () -> APPLICATION
                                .the(AlertRepository.class)
                                .open(Sql.of(
                                        "IF(a.lot = '', a.ref, a.lot) IN (?)",
                                        market.slandered.stream()
                                                .map(SimulatedMarket.Lot::ref)
                                                .toList())))
                .stream()
                // it checks the other items only once, so a crowd at one of them is not its work
                .filter(alert -> alert.finding().kind() != AlertKind.COPY
                        || alert.finding().goods().index() == 0)
                .toList();
        System.out.printf(
                "quarter, seed %d: %d of %d honest checks warned; %d alerts without cause; %d of 20 troubles among the first 30 alerts%n",
                seed, honestWarnings, honest, causeless.size(), 20 - missed.size());

        System.out.printf(
                "hostile source: %s%n",
                slanders.stream()
                        .collect(Collectors.groupingBy(
                                alert -> alert.finding().kind() + " "
                                        + alert.finding().strength(),
                                TreeMap::new,
                                Collectors.counting())));
        assertThat(slanders)
                .hasSizeGreaterThanOrEqualTo(market.slandered.size())
                .noneMatch(alert -> alert.finding().strength() == AlertStrength.STRONG);
        assertThat(honestWarnings * 1_000L).isLessThanOrEqualTo(honest);
        assertThat(causeless).hasSizeLessThanOrEqualTo(5 * MONTHS);
        assertThat(missed).hasSizeLessThanOrEqualTo(2);
    }

    /** An item's next scan of the day waits until its last one is stored. */
    private void live(int day, List<SimulatedMarket.Scan> scans) {
        market.troubles.stream()
                .filter(trouble -> trouble.kind() == SimulatedMarket.Kind.THEFT && trouble.knownFrom() == day)
                .forEach(trouble -> markStolen(trouble.lots().getFirst()));
        Map<SimulatedMarket.Item, Integer> turns = new HashMap<>();
        for (List<SimulatedMarket.Scan> turn : scans.stream()
                .collect(Collectors.groupingBy(
                        scan -> turns.merge(scan.item(), 1, Integer::sum), TreeMap::new, Collectors.toList()))
                .values()) {
            APPLICATION
                    .the(ConsumerCheckRecorder.class)
                    .store(
                            brand.id(),
                            databases.readOnly(
                                    brand.id(),
                                    () -> turn.stream()
                                            .map(scan -> answer(scan))
                                            .toList()));
        }
        APPLICATION.deliverEvents();
    }

    private void markStolen(SimulatedMarket.Lot lot) {
        lossIds.put(lot, databases.inTransaction(brand.id(), () -> {
            APPLICATION.the(EventPublisher.class).publish(new GoodsMarkedEvent(lot.ref()));
            return APPLICATION
                    .the(GoodsMarkRepository.class)
                    .add(
                            new GoodsMarkDetails(0, GoodsMarkKind.STOLEN, ProductId.NONE, lot.ref(), "", "", 1, 0, 0),
                            ItemSet.of(new BatchRef(lot.ref()), 0, SimulatedMarket.PALLET_ITEMS - 1));
        }));
    }

    private CountedCheck answer(SimulatedMarket.Scan scan) {
        VerdictItemFacts facts = facts(scan);
        String colour = SimulatedVerdicts.colour(facts, CheckLocation.named(scan.typed()));
        honestWarnings += scan.honest() && (colour.equals("amber") || colour.equals("red")) ? 1 : 0;
        assertThat(colour.equals("green")
                        && (facts.history().checks() >= 10 || facts.way().isGone()))
                .as("green for %s", scan)
                .isFalse();
        String ref = scan.item().lot().ref();
        return new CountedCheck(
                new CheckedItem(
                        brand.id(),
                        new BatchRef(ref),
                        scan.item().index(),
                        new ProductId("cream"),
                        ref,
                        facts.status(),
                        facts.saleLeaf(),
                        facts.way()),
                firstDay + scan.day(),
                new CheckCountIncrement.Reader(scan.typed()),
                scan.guessed(),
                scan.source());
    }

    private VerdictItemFacts facts(SimulatedMarket.Scan scan) {
        SimulatedMarket.Item item = scan.item();
        SimulatedMarket.Lot lot = item.lot();
        long now = Duration.ofDays(firstDay + scan.day()).toMillis();
        boolean sold = item.soldOn() <= scan.day();
        ItemState state = ItemState.UNTOLD
                .withStatus(item.inSet() ? ItemState.CONSUMED : sold ? ItemState.SOLD : ItemState.RELEASED)
                .withCustody(
                        lot.isRecorded()
                                ? new ItemState.Custody(new PartyId(lot.partner()), PartyId.NONE, "")
                                : new ItemState.Custody(new PartyId("brand"), new PartyId(lot.partner()), ""));
        List<DatedJourneyStep> journey =
                List.of(lot.isRecorded() ? step(sold ? "sell" : "receive", lot.market()) : step("ship", "FR-CVL"));
        SalesTerritoryFinder territories = new SalesTerritoryFinder(
                new PartyId("brand"),
                new ProductId("cream"),
                Optional.empty(),
                List.of(new CertifiedAuthorisation(
                        "",
                        new PartyId("brand"),
                        new PartyId(lot.partner()),
                        List.of("sell"),
                        List.of("*"),
                        List.of(AreaHierarchy.country(lot.market())),
                        0,
                        Long.MAX_VALUE)),
                now);
        boolean stolen = lossIds.containsKey(lot) && item.index() < SimulatedMarket.PALLET_ITEMS;
        return new VerdictItemFacts(
                state,
                lot.ref(),
                false,
                Optional.empty(),
                journey,
                List.of(),
                false,
                Optional.of(new Verdict.Sale(
                                LocalDate.ofEpochDay(firstDay + item.soldOn()).toString(), "", lot.market()))
                        .filter(sale -> sold),
                Optional.empty(),
                territories.wayOf(
                        state,
                        journey,
                        false,
                        stolen ? GoodsMarkKind.STOLEN : item.tester() ? GoodsMarkKind.TESTER : GoodsMarkKind.NONE),
                territories.markets(List.of()),
                checked.add(item)
                        ? CheckHistory.NONE
                        : APPLICATION.the(CheckHistoryRepository.class).of(new BatchRef(lot.ref()), item.index(), now),
                false,
                "Gift set",
                false,
                ExpectedLabelContent.NONE,
                new RecordFreshness(1, now, now, List.of()),
                SealStatus.UNWATCHED);
    }

    private static DatedJourneyStep step(String act, String region) {
        return new DatedJourneyStep(
                new ItemJourneyStep(new ItemJourneyStep.Id(1, 0), BatchRef.NONE, 0, 0, act, PartyId.NONE, PartyId.NONE)
                        .at(new ItemJourneyStep.Circumstances(0, AreaHierarchy.country(region), region, ""), 1, 1),
                "",
                true,
                LocalDate.EPOCH);
    }

    /** Also those that have ended since. */
    private List<Alert> everPressing() {
        return TestSessions.inTransaction(
                brand.id(),
                session ->
                        Sql.of("SELECT id FROM alert WHERE strength > 0").list(session, row -> row.getLong(1)).stream()
                                .map(id -> APPLICATION
                                        .the(AlertRepository.class)
                                        .find(id)
                                        .orElseThrow())
                                .toList());
    }

    private boolean shows(Alert alert, SimulatedMarket.Trouble trouble) {
        AlertFinding finding = alert.finding();
        return switch (trouble.kind()) {
            case COPY ->
                finding.kind() == AlertKind.COPY
                        && finding.goods()
                                .ref()
                                .value()
                                .equals(trouble.lots().getFirst().ref())
                        && finding.goods().index() == 0;
            case DIVERSION -> isOfItsGoods(alert, trouble);
            case THEFT ->
                finding.kind() == AlertKind.LOST_GOODS_CHECKED
                        && finding.subject()
                                .equals(String.valueOf(
                                        lossIds.get(trouble.lots().getFirst())));
        };
    }

    /** Until the brand knows of a theft, the stolen goods look diverted. */
    private static boolean isOfItsGoods(Alert alert, SimulatedMarket.Trouble trouble) {
        return trouble.kind() != SimulatedMarket.Kind.COPY
                && alert.finding().kind() == AlertKind.DIVERSION
                && trouble.lots().stream()
                        .anyMatch(
                                lot -> lot.ref().equals(alert.finding().goods().lot()));
    }
}
