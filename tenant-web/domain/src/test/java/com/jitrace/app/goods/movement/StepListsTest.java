package com.jitrace.app.goods.movement;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.movement.command.DespatchAdvice;
import com.jitrace.app.goods.movement.command.PackGoodsCommand;
import com.jitrace.app.goods.movement.command.ReleaseAndPackCommand;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.movement.step.MovementStep;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.rules.TestSeed;
import com.jitrace.rules.TestSize;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** A list of steps does what its steps do one after the other, and the chain takes all that the check accepts. */
class StepListsTest {

    private static final TestApplication APPLICATION = TestApplication.running();
    private static final MovementService MOVEMENTS = APPLICATION.the(MovementService.class);
    private static final Optional<PlaceInput> LYON = Optional.of(TestChannel.LYON);
    private static final int LISTS = TestSize.of("steps.lists", 30, 1);
    private static final int STEPS = 120;
    private static final int CASES = 5;
    private static final AtomicInteger SERIES = new AtomicInteger();

    @Test
    void aRandomListEndsAsItsStepsDoOneByOne() {
        LongStream.range(0, LISTS).forEach(list -> compare(TestSeed.or(3) + list));
    }

    private static void compare(long seed) {
        TestChannel listed = TestChannel.of("Listed");
        TestChannel single = TestChannel.of("Single");
        List<Long> submissions = new ArrayList<>();
        Map<Integer, String> oneByOne = new TreeMap<>();
        for (MovementStep step : story(single, seed)) {
            oneByOne.putAll(record(single, List.of(step), submissions));
            // so some of the earlier steps are final, and some pending
            if (step.row() % 15 == 0) {
                APPLICATION.settle();
            }
        }
        Map<Integer, String> atOnce = record(listed, story(listed, seed), submissions);
        APPLICATION.settle();

        IntStream.rangeClosed(1, STEPS)
                .forEach(row -> assertThat(atOnce.get(row))
                        .as("seed %d, row %d", seed, row)
                        .isEqualTo(oneByOne.get(row)));
        assertThat(atOnce).hasSizeBetween(10, STEPS - 10);
        assertThat(read(
                        listed,
                        Sql.of("SELECT CONCAT_WS(' ', state, detail) FROM outbox WHERE id IN (?)", submissions)))
                .as("seed %d", seed)
                .containsOnly("FINAL");
        assertThat(states(listed)).as("goods of seed %d", seed).isEqualTo(states(single));
    }

    /** With items 50 to 70, of which 60 and above are not released, and with cases and a pallet. */
    private static List<MovementStep> story(TestChannel wine, long seed) {
        Random chance = new Random(seed);
        int series = SERIES.incrementAndGet();
        IntFunction<String> unit = number ->
                Sscc.withCheck("3401234588%05d%02d".formatted(series, number)).value();
        List<MovementStep> steps = new ArrayList<>();
        for (int row = 1; row <= STEPS; row++) {
            int first = 50 + chance.nextInt(20);
            boolean byCase = chance.nextInt(3) == 0;
            GoodsSelection goods = byCase
                    ? GoodsSelection.Found.ofUnit(unit.apply(chance.nextInt(CASES + 1)))
                    : wine.items(first, first + chance.nextInt(2));
            String around = unit.apply(byCase ? CASES : first % CASES);
            MovementAction action = switch (chance.nextInt(12)) {
                case 0, 1 -> MovementAction.Release.of("L-9", LotDates.NONE);
                case 2, 3 -> new MovementAction.Unpack(around);
                case 4 -> new MovementAction.Sell();
                case 5, 6 -> new MovementAction.Return();
                case 7 ->
                    row > STEPS / 2
                            ? new MovementAction.Ship(wine.shop().party(wine.brand()), DespatchAdvice.NONE)
                            : new MovementAction.Transfer();
                default -> MovementAction.Pack.into(around);
            };
            // similar steps that fill a case together would keep it closed
            steps.add(new MovementStep(row, action, goods, Optional.of(new PlaceInput("FR-ARA", "Place " + row))));
        }
        return steps;
    }

    private static Map<Integer, String> record(TestChannel wine, List<MovementStep> steps, List<Long> submissions) {
        return wine.asBrand(() -> {
            ValidatedSteps checked = MOVEMENTS.check(steps);
            submissions.addAll(MOVEMENTS
                    .record(checked, write -> (RecordingResult.Waiting) write.get())
                    .outboxIds());
            return checked.refused().stream()
                    .collect(Collectors.toMap(
                            one -> one.step().row(), one -> one.refusal().code()));
        });
    }

    private static List<String> states(TestChannel wine) {
        return read(wine, Sql.of("""
                SELECT CONCAT_WS(' ', r.first_index, r.last_index, r.status, r.sold_bits, r.addressee, SUBSTRING(l.sscc, 16, 2), u.inside <> '')
                FROM rm_run r LEFT JOIN rm_unit u ON u.id = r.unit LEFT JOIN unit_label l ON l.unit_id = r.unit
                WHERE r.ref = ? ORDER BY r.first_index""", wine.ref()));
    }

    private static List<String> read(TestChannel wine, Sql query) {
        return TestSessions.inTransaction(wine.brand().id(), query::texts);
    }

    @Test
    void itemsThatAreReleasedWithTheirPackingKeepTheLotOfTheirLabels() {
        TestChannel wine = TestChannel.of("Labelled");
        String gtin = read(wine, Sql.of("SELECT gtin FROM product WHERE id = ?", wine.product()))
                .getFirst();
        String printed = "(01)" + gtin + "(17)390131(10)B20(21)";
        GoodsSelection scans = new GoodsSelection.Codes(
                List.of(printed + wine.code(60), printed + wine.code(61), wine.code(62), wine.code(0)));

        TestChannel.certified(wine.asBrand(() -> MOVEMENTS.record(
                new ReleaseAndPackCommand(new PackGoodsCommand(scans, Optional.empty(), Optional.empty(), LYON)))));

        assertThat(read(wine, Sql.of("""
                SELECT CONCAT_WS(' ', r.first_index, r.last_index, l.expires_on)
                FROM rm_run r JOIN production_lot l ON l.id = r.lot WHERE r.ref = ? AND l.label = 'B20'""", wine.ref()))).containsExactly("60 61 2039-01-31");
    }

    @Test
    void manyCasesAreReleasedPackedAndSoldByAsManyStatementsAsTwo() {
        TestChannel wine = TestChannel.of("Many");
        // the first list creates the lot, and the second fills the caches that this has outdated
        statementsFor(wine, 60, 61);
        statementsFor(wine, 61, 62);

        assertThat(leastStatementsOfTwoLists(wine, 66, 17)).isEqualTo(leastStatementsOfTwoLists(wine, 62, 2));
    }

    /** A cached row may expire during one of them, and is then read again. */
    private static long leastStatementsOfTwoLists(TestChannel wine, int first, int cases) {
        int second = first + cases;
        return Math.min(statementsFor(wine, first, second), statementsFor(wine, second, second + cases));
    }

    private static long statementsFor(TestChannel wine, int first, int end) {
        IntFunction<String> box =
                item -> Sscc.withCheck("3401234589%07d".formatted(item)).value();
        List<MovementStep> steps = Stream.<IntFunction<MovementStep>>of(
                        item -> new MovementStep(
                                item,
                                MovementAction.Release.of(TestChannel.LOT, LotDates.NONE),
                                wine.items(item, item),
                                LYON),
                        item -> new MovementStep(
                                item, MovementAction.Pack.into(box.apply(item)), wine.items(item, item), LYON),
                        item -> new MovementStep(
                                item, new MovementAction.Sell(), GoodsSelection.Found.ofUnit(box.apply(item)), LYON))
                .flatMap(step -> IntStream.range(first, end).mapToObj(step))
                .toList();
        long statements = APPLICATION
                .count(() -> assertThat(record(wine, steps, new ArrayList<>())).isEmpty())
                .statements();
        APPLICATION.settleAndPublish();
        return statements;
    }
}
