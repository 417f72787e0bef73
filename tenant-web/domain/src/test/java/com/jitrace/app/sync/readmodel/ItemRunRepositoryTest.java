package com.jitrace.app.sync.readmodel;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.tenancy.TestReadModels;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.app.text.IndexSpan;
import com.jitrace.rules.TestSeed;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.hibernate.Session;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Compares the rows of runs, in which stock and sold items are mixed, with an array of each item's state. */
@Tag("mysql")
class ItemRunRepositoryTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final ReadModelQueries MODEL = APPLICATION.the(ReadModelQueries.class);
    private static final OrganisationId ORGANISATION =
            APPLICATION.the(OrganisationDirectory.class).prepare();
    private static final String REF = "R0WS1";
    private static final int ITEMS = 5 * StoredItemRun.GROUP_ITEMS + 7;
    private static final IndexSpan ALL = new IndexSpan(0, ITEMS - 1);
    private static final ItemState STOCK = new ItemState(
            ItemState.RELEASED, new ItemState.Custody(new PartyId("shop"), PartyId.NONE, "DE-HH"), "", "", "lot");

    private static final List<UnaryOperator<ItemState>> OTHER_CHANGES = List.of(
            state -> STOCK,
            state -> STOCK.withUnit("case"),
            state -> STOCK.withAddressee(new PartyId("far")),
            state -> state.withLot("other"),
            state -> state.withAddressee(PartyId.NONE).soldIn("DE-BE"),
            state -> state.withAddressee(PartyId.NONE).soldIn(""),
            state -> ItemState.UNTOLD);

    private final Random random = new Random(TestSeed.or(68));
    private final ItemState[] states = new ItemState[ITEMS];

    @BeforeEach
    void takeIntoStock() {
        TestReadModels.empty(ORGANISATION);
        Arrays.fill(states, ItemState.UNTOLD);
        write(rows -> change(rows, ALL, state -> STOCK));
    }

    @Test
    void scatteredSalesShareTheRowsOfTheirStockWhichEndsAsOneRow() {
        List<Integer> order = new ArrayList<>(IntStream.range(0, ITEMS).boxed().toList());
        Collections.shuffle(order, random);
        for (int from = 0; from < ITEMS; from += 3) {
            List<Integer> some = order.subList(from, from + 3);
            write(rows -> some.forEach(item -> sell(rows, item)));
            assertThat(rowCount()).isLessThanOrEqualTo(Math.ceilDiv(ITEMS, StoredItemRun.GROUP_ITEMS));
        }
        assertThat(rowCount()).isEqualTo(1);
    }

    @Test
    void eachQueryAnswersAsIfEachRunHadARow() {
        for (int round = 0; round < 40; round++) {
            write(this::changeByChance);
            read(() -> {
                assertRuns(APPLICATION.the(Session.class));
                assertPart(APPLICATION.the(Session.class), spanOfUpTo(150));
                return true;
            });
        }
    }

    private void changeByChance(ItemRunBuffer rows) {
        for (int step = random.nextInt(30); step >= 0; step--) {
            if (random.nextInt(6) > 0) {
                sell(rows, random.nextInt(ITEMS));
            } else {
                change(
                        rows,
                        spanOfUpTo(1 << random.nextInt(9)),
                        OTHER_CHANGES.get(random.nextInt(OTHER_CHANGES.size())));
            }
        }
    }

    private void assertRuns(Session session) {
        ItemRunRepository itemRunRepository = APPLICATION.the(ItemRunRepository.class);
        List<ItemRun> all = new ArrayList<>();
        itemRunRepository.forEach(all::add);
        assertThat(all).isEqualTo(runs(state -> true));
        assertThat(MODEL.madeIn("lot")).isEqualTo(runs(state -> state.lot().equals("lot")));
        assertThat(APPLICATION.the(UnitRepository.class).contents("case"))
                .isEqualTo(runs(state -> state.unit().equals("case")));

        List<ItemRun> stock = runs(state ->
                state.status().equals(ItemState.RELEASED) && state.addressee().isEmpty());
        int offset = random.nextInt(stock.size() + 1);
        assertThat(MODEL.held(List.of(new PartyId("shop")), ReadModelQueries.Side.IN_STOCK, offset, 2))
                .isEqualTo(stock.stream().skip(offset).limit(2).toList());
        assertThat(Sql.of(
                                "SELECT SUM(?) FROM rm_run WHERE status = 'released' AND addressee = ''",
                                ItemRunRepository.UNMARKED_ITEMS)
                        .number(session))
                .isEqualTo(stock.stream().mapToInt(row -> row.run().count()).sum());
        assertThat(itemRunRepository.states(List.of(new BatchRef(REF)), List.of(ItemState.SOLD)).stream()
                        .map(ItemRunRepository.StateInBatch::state)
                        .distinct())
                .containsExactlyInAnyOrderElementsOf(Arrays.stream(states)
                        .filter(state -> state.status().equals(ItemState.SOLD))
                        .distinct()
                        .toList());
    }

    private void assertPart(Session session, IndexSpan span) {
        int item = span.first();
        assertThat(MODEL.state(new BatchRef(REF), item)).isEqualTo(states[item]);
        assertThat(MODEL.stateAtCursor(new BatchRef(REF), item).state()).isEqualTo(states[item]);
        assertThat(Sql.of(
                                "SELECT COUNT(*) FROM rm_run r WHERE ? BETWEEN first_index AND last_index AND status = 'released' AND ?",
                                item,
                                ItemRunRepository.isUnmarked(String.valueOf(item)))
                        .number(session))
                .isEqualTo(states[item].status().equals(ItemState.RELEASED) ? 1 : 0);

        Map<ItemState, Long> counts = Arrays.stream(states, span.first(), span.last() + 1)
                .filter(state -> !state.equals(ItemState.UNTOLD))
                .collect(Collectors.groupingBy(state -> state.withUnit("").withLot(""), Collectors.counting()));
        assertThat(APPLICATION.the(ItemRunRepository.class).countByState(new BatchRef(REF), span))
                .isEqualTo(counts);

        BitSet asked = new BitSet();
        asked.set(span.first(), span.last() + 1);
        String[] statuses = new String[ITEMS];
        Arrays.fill(statuses, "");
        MODEL.standings(
                new BatchRef(REF),
                asked,
                (first, last, status, custodian, addressee) -> Arrays.fill(statuses, first, last + 1, status));
        asked.stream().forEach(index -> assertThat(statuses[index]).isEqualTo(states[index].status()));
    }

    private List<ItemRun> runs(Predicate<ItemState> wanted) {
        return ItemStateRun.merged(IntStream.range(0, ITEMS)
                        .filter(item -> wanted.test(states[item]))
                        .mapToObj(item -> new ItemStateRun(item, item, states[item]))
                        .toList())
                .stream()
                .map(run -> new ItemRun(new BatchRef(REF), run))
                .toList();
    }

    private IndexSpan spanOfUpTo(int itemsMax) {
        int first = random.nextInt(ITEMS);
        return new IndexSpan(first, Math.min(ITEMS - 1, first + random.nextInt(itemsMax)));
    }

    private void sell(ItemRunBuffer rows, int item) {
        change(
                rows,
                new IndexSpan(item, item),
                state -> state.withAddressee(PartyId.NONE).soldIn("DE-HH"));
    }

    private void change(ItemRunBuffer rows, IndexSpan span, UnaryOperator<ItemState> change) {
        rows.change(new BatchRef(REF), span, change);
        IntStream.rangeClosed(span.first(), span.last()).forEach(item -> states[item] = change.apply(states[item]));
    }

    private static void write(Consumer<ItemRunBuffer> changes) {
        read(() -> {
            ItemRunBuffer rows = APPLICATION.the(ItemRunTableRepository.class).buffer(ItemRunTable.READ_MODEL);
            changes.accept(rows);
            rows.flush();
            return true;
        });
    }

    private static long rowCount() {
        return TestSessions.inTransaction(ORGANISATION, Sql.of("SELECT COUNT(*) FROM rm_run")::number);
    }

    private static <T> T read(Supplier<T> work) {
        return APPLICATION.the(Databases.class).inTransaction(ORGANISATION, work);
    }
}
