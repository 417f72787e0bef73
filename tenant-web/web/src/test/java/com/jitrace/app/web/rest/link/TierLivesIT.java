package com.jitrace.app.web.rest.link;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.supply.hold.StandardHoldReasons;
import com.jitrace.app.supply.source.PartSource;
import com.jitrace.app.sync.projection.Projector;
import com.jitrace.app.testing.Crash;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.rest.TestFoundry;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.rules.TestSeed;
import com.jitrace.rules.TestSize;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Seeded lives of three to five tiers among four brands, beside a model in which a warning is about all that contains its item.
 * Each tier also buys castings from a foundry that never signs in, and the model knows each part's maker. */
@Tag("deep-app")
class TierLivesIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final int LIVES = TestSize.of("tiers.lives", 30, 2);
    private static final int STEPS = 30;
    private static final int ITEMS = 3;
    private static final Set<String> CRASHING = Set.of(
            "InterBrandSupplyWorker.takeTurn",
            "SuppliedGoodsWarningListener.handle",
            "StandInReturnListener.handle",
            "SupplierSheetListener.handle");

    private final List<TestBrand> brands =
            Stream.of("North", "East", "South", "West").map(TestBrand::fresh).toList();
    private final Map<String, Integer> counts = new TreeMap<>();

    /** @param lines to the next tier, and to a customer that builds nothing */
    private record Tier(
            TestBrand maker, Batch batch, List<SupplyLine> lines, List<Thing> things, TestFoundry foundry) {}

    private static final class Thing {
        final Tier tier;
        final int index;
        Optional<SupplyLine> suppliedBy = Optional.empty();
        Optional<Thing> part = Optional.empty();
        Optional<String> notice = Optional.empty();
        Optional<String> casting = Optional.empty();
        boolean builtIn;
        boolean recalled;

        Thing(Tier tier, int index) {
            this.tier = tier;
            this.index = index;
        }

        String code() {
            return tier.batch().code(index);
        }

        boolean hasBadPart() {
            return part.filter(Thing::isBad).isPresent();
        }

        boolean isBad() {
            return notice.isPresent() || recalled || hasBadPart();
        }
    }

    @Test
    void eachCompanyIsWarnedOfExactlyItsAffectedItems() throws Exception {
        for (int life = 0; life < LIVES; life++) {
            new Life(TestSeed.or(1) + life).live();
        }
        System.out.println("steps of " + LIVES + " lives: " + counts);
        assertThat(counts).containsKeys("supply", "build", "notice", "all-clear", "send back", "cast", "crash");
    }

    private final class Life {
        private final long seed;
        private final RandomGenerator random;
        private final List<Tier> tiers = new ArrayList<>();
        private final List<String> story = new ArrayList<>();

        /** The first three brands take turns, so four tiers form a circle. */
        Life(long seed) {
            this.seed = seed;
            this.random = new SplittableRandom(seed);
            for (int at = 0; at < 2 + Math.floorMod(seed, 3); at++) {
                TestBrand maker = brands.get(at % 3);
                Batch batch = at == 0
                        ? maker.released(maker.product("Cell"), ITEMS)
                        : tiers.getLast().lines().getFirst().wholes(ITEMS);
                Tier tier = new Tier(
                        maker,
                        batch,
                        Stream.of(brands.get((at + 1) % 3), brands.getLast())
                                .map(customer -> SupplyLine.approve(maker, batch.gtin(), customer))
                                .toList(),
                        new ArrayList<>(),
                        TestFoundry.listed(maker, true, "PIECE"));
                billWithCasting(tier);
                IntStream.range(0, ITEMS).forEach(index -> tier.things().add(new Thing(tier, index)));
                tiers.add(tier);
            }
        }

        private void billWithCasting(Tier tier) {
            List<Body> lines = Stream.concat(
                            Stream.of(tier.foundry().part()),
                            tiers.reversed().stream()
                                    .limit(1)
                                    .map(below -> below.lines().getFirst().part()))
                    .map(part -> Body.of("part", part).and("quantity", 1).and("tracing", "PIECE"))
                    .toList();
            tier.maker()
                    .admin
                    .post("assemblies/bills/" + tier.batch().product(), Body.of("lines", lines))
                    .expect(201);
        }

        /** One item goes through all tiers first, which chance alone seldom does. */
        void live() throws Exception {
            for (Tier tier : tiers) {
                build(tier.things().getLast());
                cast(tier.things().getLast());
                supply(tier.things().subList(1, ITEMS), tier.lines().getFirst());
            }
            for (int step = 0; step < STEPS; step++) {
                Thing thing = step < 2
                        ? tiers.getFirst().things().getLast()
                        : any(any(tiers).things());
                switch (step < 2 ? 0 : random.nextInt(8)) {
                    case 0, 1 -> noticeOrAllClear(thing);
                    case 2 -> recallOrLift(thing);
                    case 3 -> build(thing);
                    case 4 -> cast(thing);
                    default -> supplyOrSendBack(thing);
                }
                compare();
            }
        }

        private <T> T any(List<T> all) {
            return all.get(random.nextInt(all.size()));
        }

        private void note(String what, Thing thing) {
            story.add(what + " " + tiers.indexOf(thing.tier) + "/" + thing.index);
            counts.merge(what, 1, Integer::sum);
        }

        private void supplyOrSendBack(Thing thing) throws Exception {
            if (thing.suppliedBy.isPresent() && !thing.builtIn) {
                note("send back", thing);
                SupplyLine line = thing.suppliedBy.get();
                line.customer()
                        .admin
                        .record("shipments", Body.codes(thing.code()).and("to", line.party()));
                perhapsCrashing(
                        30,
                        () -> line.sender()
                                .post("receipts", Body.codes(thing.code()))
                                .expect(202));
                thing.suppliedBy = Optional.empty();
                assertThat(thing.tier.batch().acts(thing.index)).as(this::told).endsWith("return");
            } else if (thing.suppliedBy.isEmpty() && !thing.recalled) {
                SupplyLine line = any(thing.tier.lines());
                if (isHalfBuilt(thing) || thing.hasBadPart()) {
                    assertThat(line.send(Body.codes(thing.code())).faults())
                            .as(this::told)
                            .containsExactly(isHalfBuilt(thing) ? "capture.incomplete" : "capture.blocked-parts");
                } else {
                    supply(List.of(thing), line);
                }
            }
        }

        /** Above the first tier, the bill asks for a part and a casting. */
        private boolean isHalfBuilt(Thing thing) {
            return tiers.indexOf(thing.tier) > 0 && thing.part.isPresent() != thing.casting.isPresent();
        }

        private void supply(List<Thing> things, SupplyLine line) throws Exception {
            note("supply", things.getFirst());
            Body codes = Body.of("codes", things.stream().map(Thing::code).toList());
            perhapsCrashing(70, () -> line.send(codes).expect(202));
            ApiClient customer = line.customer().admin;
            customer.record("receipts", codes);
            things.forEach(thing -> thing.suppliedBy = Optional.of(line));
            customer.list("holds").stream()
                    .filter(hold -> hold.getString("reason").equals(StandardHoldReasons.SENT_BACK_BEFORE.stored()))
                    .forEach(hold -> customer.post("holds/" + hold.getString("id") + "/lifts", Body.EMPTY)
                            .expect(204));
        }

        /** An item that has a part gets another. Its maker can also repair it after the supply. */
        private void build(Thing whole) {
            int at = tiers.indexOf(whole.tier);
            if (at == 0 || whole.recalled) {
                return;
            }
            SupplyLine line = tiers.get(at - 1).lines().getFirst();
            tiers.get(at - 1).things().reversed().stream()
                    .filter(one -> one.suppliedBy.equals(Optional.of(line)) && !one.builtIn && !one.isBad())
                    .findFirst()
                    .ifPresent(spare -> {
                        note(whole.part.isPresent() ? "swap" : "build", whole);
                        whole.part.ifPresent(old -> {
                            line.customer()
                                    .admin
                                    .record(
                                            "assemblies/removals",
                                            Body.of("item", whole.code()).and("parts", List.of(old.code())));
                            old.builtIn = false;
                        });
                        buildIn(whole, spare.code());
                        whole.part = Optional.of(spare);
                        spare.builtIn = true;
                    });
        }

        /** The notice about an item names all of it, so a casting adds no warning. */
        private void cast(Thing whole) throws Exception {
            if (whole.casting.isPresent() || whole.isBad()) {
                return;
            }
            note("cast", whole);
            String mark = "C-" + whole.tier.batch().ref() + "-" + whole.index;
            perhapsCrashing(
                    3,
                    () -> whole.tier
                            .foundry()
                            .send(TestFoundry.HEADER, mark + ",H1,12,")
                            .expect(200));
            whole.tier.maker().admin.record("receipts", Body.codes(mark));
            buildIn(whole, mark);
            whole.casting = Optional.of(mark);
        }

        private void buildIn(Thing whole, String part) {
            whole.tier
                    .maker()
                    .admin
                    .record(
                            "assemblies",
                            Body.of("item", whole.code())
                                    .and("parts", List.of(part))
                                    .and("whole", false));
        }

        private void noticeOrAllClear(Thing thing) throws Exception {
            ApiClient maker = thing.tier.maker().admin;
            Optional<String> given = thing.notice;
            note(given.isEmpty() ? "notice" : "all-clear", thing);
            perhapsCrashing(
                    60,
                    () -> given.ifPresentOrElse(
                            path -> maker.post(path + "/all-clears", Body.EMPTY).expect(204),
                            () -> SupplyLine.notice(maker, thing.code(), "CRITICAL")));
            thing.notice = given.isPresent()
                    ? Optional.empty()
                    : maker.list("quality-notices").stream()
                            .filter(one -> one.getString("of").equals(thing.code()))
                            .findFirst()
                            .map(one -> "quality-notices/" + one.getString("id"));
        }

        private void recallOrLift(Thing thing) {
            note(thing.recalled ? "lift" : "recall", thing);
            Body item = thing.tier.batch().items(thing.index, thing.index);
            thing.tier
                    .maker()
                    .approved(
                            thing.recalled ? "recalls/lifts" : "recalls",
                            thing.recalled ? item : item.and("reason", "Burns").and("remedy", "Return it"));
            thing.recalled = !thing.recalled;
        }

        /** The request itself is answered; the process dies at some commit of the work after it. */
        private void perhapsCrashing(int places, Runnable request) throws Exception {
            Crash crash = new Crash(random.nextInt(3) == 0 ? random.nextInt(places) : Integer.MAX_VALUE, CRASHING);
            try {
                crash.during(() -> {
                    request.run();
                    APPLICATION.settleAndPublish();
                    return true;
                });
            } catch (RuntimeException e) {
                if (!crash.hasHappened()) {
                    throw e;
                }
            }
            if (crash.hasHappened()) {
                story.add("crash");
                counts.merge("crash", 1, Integer::sum);
                APPLICATION.clock().move(Duration.ofMinutes(4));
                APPLICATION.certify();
                APPLICATION.the(Projector.class).round();
                APPLICATION.upkeep();
                APPLICATION.settleAndPublish();
            }
        }

        private void compare() {
            for (Tier tier : tiers) {
                tier.things().forEach(this::compareSources);
                for (SupplyLine line : tier.lines()) {
                    Set<String> bad = tier.things().stream()
                            .filter(one -> one.suppliedBy.equals(Optional.of(line)) && one.isBad())
                            .map(one -> line.standIn(one.code()))
                            .collect(Collectors.toSet());
                    assertThat(line.warned()).as(this::told).isEqualTo(bad).isEqualTo(line.held());
                    assertThat(line.customer().admin.list("quality-notices"))
                            .filteredOn(one -> !one.getString("from").isEmpty())
                            .noneMatch(one -> one.toString().contains("Internal words"));
                }
            }
        }

        private void compareSources(Thing whole) {
            List<String> expected = Stream.concat(
                            whole
                                    .casting
                                    .map(mark ->
                                            mark + " by " + whole.tier.foundry().name())
                                    .stream(),
                            whole
                                    .part
                                    .map(part -> PartSource.shortened(part.code()) + " by "
                                            + part.tier.maker().organisation.name())
                                    .stream())
                    .toList();
            assertThat(Reply.rows(
                            whole.tier
                                    .maker()
                                    .admin
                                    .read("trace/back?of=" + whole.tier.batch().ref() + "/" + whole.index),
                            "nodes"))
                    .as(this::told)
                    .filteredOn(stop -> stop.getInt("depth") == 1 && stop.getBoolean("together"))
                    .map(stop -> stop.getJsonObject("source"))
                    .map(source -> source.getString("label") + " by " + source.getString("maker"))
                    .containsExactlyInAnyOrderElementsOf(expected);
        }

        private String told() {
            return "seed " + seed + ": " + story;
        }
    }
}
