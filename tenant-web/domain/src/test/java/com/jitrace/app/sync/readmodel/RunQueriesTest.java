package com.jitrace.app.sync.readmodel;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.rules.TestSeed;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("mysql")
class RunQueriesTest {
    private static final String REF = "7F3KQ";
    private static final ItemState SOLD = ItemState.UNTOLD.withStatus(ItemState.SOLD);

    private final TestApplication application = TestApplication.running();
    private final TestOrganisation brand = TestOrganisation.brand(application, "Rows");

    @Test
    void eachRowKeepsItsValuesWhetherFewOrManyAreLikeIt() {
        int count = BulkInsertRepository.ROWS_PER_INSERT_MAX + BulkInsertRepository.SIMILAR_ROWS_MIN;
        List<ItemStateRun> first =
                runs(count, 0, number -> number % 500 == 0 ? SOLD.withLot("few") : SOLD.withUnit("it's ?"));
        assertThat(stored(first)).isEqualTo(first);

        List<ItemStateRun> replacing = runs(count, 1, number -> SOLD.withRegion(number % 2 == 0 ? "DE-HH" : "FR-GES"));
        assertThat(stored(replacing)).isEqualTo(replacing);
    }

    @Test
    void manyRowsThatDifferInTheirTextsKeepThem() {
        int count = BulkInsertRepository.ROWS_PER_INSERT_MAX + 1;
        List<ItemStateRun> first =
                runs(count, 0, number -> SOLD.withUnit("\"it's\\?" + number / 6).withLot(number % 7 == 0 ? "" : "007"));
        assertThat(stored(first)).isEqualTo(first);

        List<ItemStateRun> replacing = runs(count, 1, number -> SOLD.withLot("null" + number));
        assertThat(stored(replacing)).isEqualTo(replacing);
    }

    @Test
    void ofTheRowsOfSingleItemsOnlyTheWantedOnesAreRead() {
        Random random = new Random(TestSeed.or(62));
        List<ItemStateRun> runs = IntStream.range(0, 400)
                .mapToObj(number -> new ItemStateRun(3 * number, 3 * number + (number % 9 == 0 ? 2 : 0), SOLD))
                .toList();
        stored(runs);
        runs.forEach(this::buildIn);
        for (int lowest = 25; lowest < 35; lowest++) {
            BitSet items = new BitSet();
            items.set(lowest);
            random.ints(500, lowest, 1_100).forEach(items::set);
            List<Integer> wanted =
                    starts(runs, run -> !items.get(run.first(), run.last() + 1).isEmpty());
            List<Integer> unwanted = starts(runs, run -> run.first() == run.last() && !items.get(run.first()));
            assertThat(startsOfRunsAndParts(items))
                    .isNotEmpty()
                    .allSatisfy(read -> assertThat(read).containsAll(wanted).doesNotContainAnyElementsOf(unwanted));
        }
    }

    private static List<Integer> starts(List<ItemStateRun> runs, Predicate<ItemStateRun> which) {
        return runs.stream().filter(which).map(ItemStateRun::first).toList();
    }

    private void buildIn(ItemStateRun parts) {
        TestSessions.inTransaction(brand.id(), session -> {
            Sql.of(
                            "INSERT INTO rm_part (leaf_index, part_ref, part_first, part_last, parent_ref, parent_index, in_leaf)"
                                    + " VALUES (1, ?, ?, ?, '8F3KQ', 0, 1)",
                            REF,
                            parts.first(),
                            parts.last())
                    .execute(session);
            return true;
        });
    }

    private List<List<Integer>> startsOfRunsAndParts(BitSet items) {
        return application.the(Databases.class).inTransaction(brand.id(), () -> {
            List<Integer> ofRuns = new ArrayList<>();
            List<Integer> ofParts = new ArrayList<>();
            application
                    .the(ReadModelQueries.class)
                    .standings(
                            new BatchRef(REF), items, (first, last, status, custodian, addressee) -> ofRuns.add(first));
            application
                    .the(PartQueries.class)
                    .insideNow(new BatchRef(REF), items, (first, last, parentRef, parentIndex) -> ofParts.add(first));
            return List.of(ofRuns, ofParts);
        });
    }

    private static List<ItemStateRun> runs(int count, int further, IntFunction<ItemState> state) {
        return IntStream.range(0, count)
                .mapToObj(number -> new ItemStateRun(3 * number, 3 * number + further, state.apply(number)))
                .toList();
    }

    private List<ItemStateRun> stored(List<ItemStateRun> runs) {
        return application.the(Databases.class).inTransaction(brand.id(), () -> {
            application
                    .the(ItemRunTableRepository.class)
                    .store(
                            ItemRunTable.READ_MODEL,
                            runs.stream()
                                    .map(run -> new StoredItemRun(new BatchRef(REF), run))
                                    .toList());
            return application
                    .the(ItemRunTableRepository.class)
                    .read(ItemRunTable.READ_MODEL, new BatchRef(REF), List.of(new IndexSpan(0, Integer.MAX_VALUE)));
        });
    }
}
