package com.jitrace.app.web.rest.route;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.exchange.route.IntegrationRoute;
import com.jitrace.app.exchange.route.IntegrationRouteFault;
import com.jitrace.app.exchange.route.IntegrationRouteRepository;
import com.jitrace.app.exchange.route.RouteDocumentResult;
import com.jitrace.app.exchange.route.intake.ConnectorDocumentIntake;
import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.web.rest.route.StoryDoors.Door;
import com.jitrace.app.web.rest.route.StoryStep.Kind;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import com.jitrace.rules.TestSeed;
import com.jitrace.rules.TestSize;
import com.jitrace.spi.connector.TradeDocument;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** The same facts give the same entries, findings and refusals as commands, files, EPCIS events and files of a route. */
class EveryDoorIT {

    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Doors");
    private static final TestPartner SHOP = BRAND.partner();
    private static final StoryDoors DOORS = new StoryDoors();
    private static final long SEED = TestSeed.or(1);
    private static final int STORIES = TestSize.of("doors.stories", 12, 2);
    private static final int ROUNDS = 10;

    @BeforeAll
    static void switchPacksOn() {
        SHOP.authorise(TestPartner.scope("observe"));
        Stream.of("bike", "luxury")
                .forEach(pack -> BRAND.admin
                        .post("packs/" + pack, Body.of("enabled", true))
                        .expect(200));
    }

    @AfterAll
    static void deleteRoutes() {
        DOORS.close();
    }

    private static Batch issued(int items, Body attributes) {
        Batch batch = BRAND.issued(BRAND.product("Goods"), items);
        BRAND.admin.record(
                "products", Body.of("gtin", batch.gtin()).and("name", "Goods").and("attributes", attributes));
        return batch;
    }

    @Test
    void seededStoriesEndTheSame() {
        Batch bikes = issued(STORIES * Door.values().length * 2, Body.of("bike.frame", "steel"));
        Random chance = new Random(SEED);
        List<Story> stories = IntStream.range(0, STORIES)
                .mapToObj(number -> new Story(bikes, number))
                .toList();
        Set<String> seen = new HashSet<>();
        for (int round = 0; round < ROUNDS; round++) {
            stories.forEach(story -> story.tellNext(chance));
            APPLICATION.settleAndPublish();
            stories.forEach(story -> seen.add(story.commonAnswer()));
        }

        for (Story story : stories) {
            assertThat(Door.values())
                    .allSatisfy(door ->
                            assertThat(story.entries(door)).isNotEmpty().isEqualTo(story.entries(Door.COMMAND)));
        }
        assertThat(seen).contains("recorded []", "recorded [frost]", "refused [failed]");
    }

    /** The life of two items for each door, with up to three steps out of turn. Every second story has frost and a failed inspection. */
    private static final class Story {
        private final Batch bikes;
        private final int number;
        private final Deque<Kind> ahead = new ArrayDeque<>(Kind.OF_A_LIFE);
        private final List<Kind> told = new ArrayList<>();
        private final Map<Door, Supplier<String>> answers = new EnumMap<>(Door.class);
        private int detoursLeft = ROUNDS - Kind.OF_A_LIFE.size();

        Story(Batch bikes, int number) {
            this.bikes = bikes;
            this.number = number;
        }

        void tellNext(Random chance) {
            boolean inTurn = !ahead.isEmpty() && (detoursLeft == 0 || chance.nextInt(3) > 0);
            detoursLeft -= inTurn ? 0 : 1;
            Kind kind = inTurn ? ahead.remove() : detour(chance);
            boolean byCase =
                    inTurn && Set.of(Kind.SHIP, Kind.RECEIVE, Kind.SELL).contains(kind) && chance.nextBoolean();
            ApiClient sender = kind.compareTo(Kind.RECEIVE) < 0 ? BRAND.admin : SHOP.distributor;
            told.add(kind);
            Stream.of(Door.values())
                    .forEach(door -> answers.put(door, DOORS.send(door, sender, step(door, kind, byCase))));
        }

        /** A step that comes twice, or a sale before the receipt. */
        private Kind detour(Random chance) {
            List<Kind> wrong = Stream.of(Kind.RELEASE, Kind.SHIP, Kind.RECEIVE, Kind.SELL)
                    .filter(kind -> !ahead.contains(kind) || (kind == Kind.SELL && ahead.contains(Kind.RECEIVE)))
                    .toList();
            return wrong.get(chance.nextInt(wrong.size()));
        }

        private int firstItem(Door door) {
            return 2 * (number * Door.values().length + List.of(Door.values()).indexOf(door));
        }

        private StoryStep step(Door door, Kind kind, boolean byCase) {
            int first = firstItem(door);
            String box = Sscc.withCheck("3401234577%07d".formatted(first)).value();
            boolean unlucky = number % 2 == 0;
            return new StoryStep(
                    kind,
                    bikes,
                    byCase ? List.of(box) : bikes.codes().subList(first, first + 2),
                    Map.of(Kind.RELEASE, "L" + number, Kind.PACK, box, Kind.SHIP, SHOP.party, Kind.STEP, "bike.inspect")
                            .getOrDefault(kind, ""),
                    Map.of(
                                    Kind.RECEIVE,
                                    Map.of("bike.cold", unlucky ? "-4.5" : "8"),
                                    Kind.STEP,
                                    Map.of("bike.passed", unlucky ? "no" : "yes"))
                            .getOrDefault(kind, Map.of()));
        }

        String commonAnswer() {
            Map<Door, String> said = new EnumMap<>(Door.class);
            answers.forEach((door, answer) -> said.put(door, answer.get()));
            assertThat(Set.copyOf(said.values()))
                    .as("seed %d, after %s: %s", SEED, told, said)
                    .hasSize(1);
            return said.values().iterator().next();
        }

        /** All that the chain has of the items, but for ids and times. */
        List<String> entries(Door door) {
            Sql events = Sql.of("""
                    SELECT CONCAT_WS(' ', e.act, e.last_index - e.first_index, e.author, e.to_party, e.region, e.via_unit <> '',
                      e.prior_status, e.prior_lot, IF(e.act = 'pack', e.doc <> '', o.content))
                    FROM rm_event e LEFT JOIN opening o ON o.commitment = e.doc
                    WHERE e.ref = ? AND ? BETWEEN e.first_index AND e.last_index ORDER BY e.leaf_index""", bikes.ref(), firstItem(door));
            return TestSessions.inTransaction(BRAND.organisation.id(), events::texts);
        }
    }

    @Test
    void stepsForDealersThatRecordNothingEndTheSame() {
        String first = silentDealer("First dealer");
        String second = silentDealer("Second dealer");
        Map<Door, List<String>> acts = new EnumMap<>(Door.class);
        for (Door door : Door.values()) {
            Batch lamps = BRAND.released(BRAND.product("Lamp"), 3);
            String box = Sscc.withCheck("3401234588%07d".formatted(acts.size())).value();
            String pallet =
                    Sscc.withCheck("3401234599%07d".formatted(acts.size())).value();
            BRAND.admin.record("packings", lamps.items(0, 1).and("sscc", box));
            BRAND.admin.record("packings", Body.codes(box, lamps.code(2)).and("sscc", pallet));
            BRAND.admin.record("shipments", Body.codes(pallet).and("to", first));
            for (StoryStep step : List.of(
                    new StoryStep(Kind.PARTNER_TRANSFER, lamps, List.of(box), second, Map.of(), first),
                    new StoryStep(Kind.PARTNER_SALE, lamps, List.of(lamps.code(0)), "", Map.of(), second),
                    new StoryStep(Kind.PARTNER_RETURN, lamps, List.of(box), "", Map.of(), second),
                    new StoryStep(Kind.PARTNER_RETURN, lamps, List.of(lamps.code(2)), "", Map.of(), first))) {
                assertThat(settled(DOORS.send(door, BRAND.admin, step)))
                        .as("%s: %s", door, step.kind())
                        .isEqualTo("recorded []");
            }
            acts.put(
                    door,
                    IntStream.range(0, 3)
                            .mapToObj(item -> String.join(" ", lamps.acts(item)))
                            .toList());
        }
        assertThat(Set.copyOf(acts.values()))
                .containsExactly(List.of(
                        "release pack pack ship ship receive pack ship ship receive sell",
                        "release pack pack ship ship receive pack ship ship receive",
                        "release pack ship ship receive"));
    }

    @Test
    void aDealersSaleOfLastWeekKeepsItsDayInEpcis() {
        String dealer = silentDealer("Slow dealer");
        Batch lamp = BRAND.released(BRAND.product("Lamp"), 1);
        BRAND.admin.record("shipments", lamp.all().and("to", dealer));
        APPLICATION.clock().move(Duration.ofDays(7));
        LocalDate day = LocalDate.now(APPLICATION.clock()).minusDays(6);
        Body sale = new StoryStep(Kind.PARTNER_SALE, lamp, lamp.codes(), "", Map.of(), dealer)
                .event(day.atTime(12, 0).toInstant(ZoneOffset.UTC));

        assertThat(settled(StoryDoors.capture(BRAND.admin, sale))).isEqualTo("recorded []");

        assertThat(lamp.verdict(0).getJsonObject("sale").getString("date")).isEqualTo(day.toString());
    }

    @Test
    void aPassedInspectionOfLastMonthDoesNotOutrankAFailedOne() {
        Batch bikes = issued(2, Body.of("bike.frame", "steel"));
        BRAND.admin.record("releases", bikes.all());
        Instant lastMonth = APPLICATION.clock().instant().minus(Duration.ofDays(30));
        BRAND.admin.record("steps", inspection(bikes, bikes.codes(), "no").command());

        assertThat(settled(StoryDoors.capture(
                        BRAND.admin,
                        inspection(bikes, List.of(bikes.code(0)), "yes").event(lastMonth))))
                .isEqualTo("recorded []");
        BRAND.admin.record(
                "steps",
                inspection(bikes, List.of(bikes.code(1)), "yes").command().and("at", lastMonth.toString()));

        assertThat(BRAND.admin.post("sales", bikes.all().in("DE-HH")).faultsWithSubjects())
                .containsExactly(bikes.ref() + "/0-1 bike.failed");
        BRAND.admin.record("steps", inspection(bikes, bikes.codes(), "yes").command());
        BRAND.admin.record("sales", bikes.all().in("DE-HH"));
    }

    private static StoryStep inspection(Batch bikes, List<String> codes, String passed) {
        return new StoryStep(Kind.STEP, bikes, codes, "bike.inspect", Map.of("bike.passed", passed));
    }

    @Test
    void aCaseThatAnEndedPartnerPackedIsReceivedByItsLabel() {
        TestPartner ending = BRAND.newPartner("Ending");
        ending.authorise(TestPartner.scope("receive", "pack"));
        Batch lamps = BRAND.released(BRAND.product("Lamp"), 2);
        String box = Sscc.withCheck("34012345550000001").value();
        ending.holds(lamps.all());
        ending.distributor.record("packings", lamps.all().and("sscc", box).in("DE-HH"));

        BRAND.admin.record("tiers/" + ending.party + "/endings", Body.of("stockTo", SHOP.party));

        SHOP.distributor.record("receipts", Body.codes(box).in("DE-HH"));
        assertThat(lamps.acts(1)).endsWith("receive");
    }

    private static String silentDealer(String name) {
        Reply admitted = BRAND.admin.post(
                "tiers", Body.of("name", name).and("preset", "DISTRIBUTOR").and("places", List.of("DE")));
        BRAND.admin.certified(admitted.expect(202));
        return admitted.object().getString("party");
    }

    @Test
    void anExportWithoutItsPermitIsStoppedAtEachDoor() {
        Batch belts = issued(
                1,
                Body.of("luxury.category", "leather")
                        .and("luxury.species", "Alligator mississippiensis")
                        .and("luxury.appendix", "II"));
        BRAND.admin
                .post(
                        "lots",
                        Body.of("product", belts.gtin())
                                .and("lot", "L1")
                                .and("attributes", Body.of("luxury.material-permit", "P-1")))
                .expect(200);
        BRAND.admin.record("releases", belts.all().and("lot", "L1"));
        StoryStep export =
                new StoryStep(Kind.SHIP, belts, belts.codes(), SHOP.party, Map.of("luxury.destination", "US"));

        for (Door door : Door.values()) {
            assertThat(settled(DOORS.send(door, BRAND.admin, export)))
                    .as(door.name())
                    .isEqualTo("refused [no-export-permit]");
        }
        String file = BRAND.admin
                .csv("imports?act=ship", "code,to,region,Zielland", belts.code(0) + "," + SHOP.party + ",FR-IDF,US")
                .object()
                .getString("id");
        assertThat(BRAND.admin
                        .post(
                                "imports/" + file + "/columns",
                                Body.of("code", 0).and("to", 1).and("region", 2).and("luxury.destination", 3))
                        .text())
                .as("a column that is matched by hand")
                .contains("PACK_RULE");
        TradeDocument delivery =
                new TradeDocument.Delivery("1", "D-1", "", List.of(SHOP.party), belts.codes(), 1, export.values());
        assertThat(fromAConnector(delivery).faults())
                .extracting(IntegrationRouteFault::code)
                .containsExactly("luxury.no-export-permit");
        assertThat(belts.acts(0)).containsExactly("release");
    }

    private static RouteDocumentResult fromAConnector(TradeDocument document) {
        try (TestRoute hook = TestRoute.of(
                BRAND.admin,
                "sap-idoc",
                "HOOK",
                Body.of("hook-secret", TestRoute.SECRET).in("DE-HH"))) {
            IntegrationRoute route = APPLICATION
                    .the(Databases.class)
                    .inTransaction(
                            BRAND.organisation.id(),
                            () -> APPLICATION
                                    .the(IntegrationRouteRepository.class)
                                    .find(hook.id()))
                    .orElseThrow();
            return BRAND.organisation.as(
                    Role.BRAND_ADMIN,
                    () -> APPLICATION
                            .the(ConnectorDocumentIntake.class)
                            .take(route, document, "")
                            .outcome());
        }
    }

    @Test
    void theReceiptOfARouteHasTheWarningsOfItsCapture() {
        Batch lamp = BRAND.released(BRAND.product("Lamp"), 1);
        Body stolen = new StoryStep(Kind.SELL, lamp, lamp.codes(), "", Map.of())
                .event()
                .and("bizStep", "holding")
                .and("disposition", "stolen");

        try (TestRoute route =
                TestRoute.of(BRAND.admin, "epcis-in", "HOOK", Body.of("hook-secret", TestRoute.SECRET))) {
            route.hook(
                            TestRoute.SECRET,
                            "application/json",
                            StoryStep.document(stolen).json().toString())
                    .expect(200);
            route.runToEnd();
            assertThat(route.summary()).singleElement().asString().endsWith("RECORDED 1 [captures.counts, epcis.held]");
        }
    }

    @Test
    void aPackJudgesAStepByTheEarlierOnesOfItsDocument() {
        Batch bike = issued(1, Body.of("bike.frame", "steel"));

        assertThat(settled(StoryDoors.capture(
                        BRAND.admin,
                        new StoryStep(Kind.RELEASE, bike, bike.codes(), "L1", Map.of()).event(),
                        new StoryStep(Kind.STEP, bike, bike.codes(), "bike.inspect", Map.of("bike.passed", "no"))
                                .event(),
                        new StoryStep(Kind.SHIP, bike, bike.codes(), SHOP.party, Map.of()).event())))
                .isEqualTo("refused [failed]");
        assertThat(bike.acts(0)).isEmpty();
    }

    @Test
    void aSecondExpiryForALotIsRefusedAndTheFirstStays() {
        Batch tablets = BRAND.issued(BRAND.product("Tablets"), 3);
        Body sale = new StoryStep(Kind.SELL, tablets, List.of(tablets.code(0)), "", Map.of()).event();

        assertThat(settled(StoryDoors.capture(BRAND.admin, release(tablets, 0, "2020-01-31"), sale)))
                .isEqualTo("refused [expired]");
        assertThat(settled(StoryDoors.capture(
                        BRAND.admin, release(tablets, 0, "2020-01-31"), release(tablets, 1, "2099-01-31"))))
                .isEqualTo("refused [other-day]");
        assertThat(settled(StoryDoors.capture(BRAND.admin, release(tablets, 0, "2020-01-31"))))
                .isEqualTo("recorded []");
        assertThat(settled(StoryDoors.capture(BRAND.admin, release(tablets, 1, "2099-01-31"))))
                .isEqualTo("refused [other-day]");
        StoryStep scanned = new StoryStep(
                Kind.RELEASE,
                tablets,
                List.of("(01)" + tablets.gtin() + "(17)990131(10)L1(21)" + tablets.code(2)),
                "",
                Map.of());
        for (Door door : List.of(Door.COMMAND, Door.FILE, Door.ROUTE)) {
            assertThat(settled(DOORS.send(door, BRAND.admin, scanned)))
                    .as(door.name())
                    .isEqualTo("refused [other-day]");
        }
        assertThat(BRAND.admin.post("sales", tablets.items(0, 0).in("DE-HH")).faults())
                .containsExactly("capture.expired");
    }

    private static Body release(Batch batch, int item, String expires) {
        return new StoryStep(Kind.RELEASE, batch, List.of(batch.code(item)), "L1", Map.of())
                .event()
                .and("ilmd", Body.of("cbvmda:lotNumber", "L1").and("cbvmda:itemExpirationDate", expires));
    }

    @Test
    void twoLinksInOneCellAreAFault() {
        Batch lamps = BRAND.released(BRAND.product("Lamp"), 2);
        String cell = lamps.codes().stream()
                .map(code -> "https://id.example/01/" + lamps.gtin() + "/10/L1/21/" + code + "?17=390131")
                .collect(Collectors.joining("\n", "\"", "\""));

        Reply checked = BRAND.admin
                .csv("imports?act=ship", "Ship to,Serial number", SHOP.party + "," + cell)
                .expect(201);

        assertThat(checked.object().getInt("good")).isZero();
        assertThat(checked.text()).contains("several labels");
    }

    private static String settled(Supplier<String> answer) {
        APPLICATION.settleAndPublish();
        return answer.get();
    }
}
