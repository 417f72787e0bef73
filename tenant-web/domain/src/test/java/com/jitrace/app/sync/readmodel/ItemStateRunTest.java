package com.jitrace.app.sync.readmodel;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.text.IndexSpan;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ItemStateRunTest {
    private static final ItemState ISSUED = ItemState.UNTOLD.withStatus(ItemState.ISSUED);
    private static final ItemState RELEASED = ItemState.UNTOLD.withStatus(ItemState.RELEASED);

    @Test
    void aChangeInTheMiddleSplitsARunInThree() {
        List<ItemStateRun> runs =
                ItemStateRun.change(List.of(new ItemStateRun(0, 99, ISSUED)), spans(10, 19), state -> RELEASED);
        assertThat(runs)
                .containsExactly(
                        new ItemStateRun(0, 9, ISSUED),
                        new ItemStateRun(10, 19, RELEASED),
                        new ItemStateRun(20, 99, ISSUED));
    }

    @Test
    void equalNeighboursAreMerged() {
        List<ItemStateRun> runs = ItemStateRun.change(
                List.of(new ItemStateRun(0, 9, RELEASED), new ItemStateRun(10, 19, ISSUED)),
                spans(10, 19),
                s -> RELEASED);
        assertThat(runs).containsExactly(new ItemStateRun(0, 19, RELEASED));
    }

    @Test
    void itemsThatNobodyToldOfStartAsUntold() {
        List<ItemStateRun> runs = ItemStateRun.change(
                List.of(new ItemStateRun(5, 6, ISSUED)), spans(3, 8), s -> s.withCustodian(new PartyId("c")));
        assertThat(runs)
                .containsExactly(
                        new ItemStateRun(3, 4, ItemState.UNTOLD.withCustodian(new PartyId("c"))),
                        new ItemStateRun(5, 6, ISSUED.withCustodian(new PartyId("c"))),
                        new ItemStateRun(7, 8, ItemState.UNTOLD.withCustodian(new PartyId("c"))));
    }

    @Test
    void anyNumberOfChangesGivesWhatAnArrayOfItemsGives() {
        Random random = new Random(11);
        ItemState[] items = new ItemState[60];
        List<ItemStateRun> runs = List.of();
        for (int n = 0; n < 2_000; n++) {
            String who = "p" + random.nextInt(3);
            List<IndexSpan> spans = new ArrayList<>();
            for (int i = random.nextInt(20); i < items.length; i += 1 + random.nextInt(20)) {
                int first = i;
                for (int length = random.nextInt(8); length >= 0 && i < items.length; length--, i++) {
                    items[i] = (items[i] == null ? ItemState.UNTOLD : items[i]).withCustodian(new PartyId(who));
                }
                spans.add(new IndexSpan(first, i - 1));
            }
            runs = ItemStateRun.change(runs, spans, s -> s.withCustodian(new PartyId(who)));
            assertThat(runs).isEqualTo(asRuns(items));
        }
    }

    @Test
    void whatBecomesUntoldHasNoRunAnyMore() {
        assertThat(ItemStateRun.change(List.of(new ItemStateRun(0, 9, ISSUED)), spans(3, 4), s -> ItemState.UNTOLD))
                .containsExactly(new ItemStateRun(0, 2, ISSUED), new ItemStateRun(5, 9, ISSUED));
    }

    @Test
    void aSpanIsCutWithItsGapsShown() {
        assertThat(ItemStateRun.within(List.of(new ItemStateRun(0, 3, ISSUED), new ItemStateRun(6, 9, RELEASED)), 2, 7))
                .containsExactly(
                        new ItemStateRun(2, 3, ISSUED),
                        new ItemStateRun(4, 5, ItemState.UNTOLD),
                        new ItemStateRun(6, 7, RELEASED));
        assertThat(new IndexSpan(0, 9).without(new IndexSpan(3, 5)))
                .containsExactly(new IndexSpan(0, 2), new IndexSpan(6, 9));
        assertThat(new IndexSpan(0, 9).without(new IndexSpan(0, 9))).isEmpty();
        assertThat(new IndexSpan(0, 9).and(new IndexSpan(10, 11))).isEmpty();
    }

    @Test
    void aCorrectionRestoresWhatWasFoundButLeavesOutOfAUnitWhatCameOutOfOne() {
        ItemState packed = RELEASED.withCustodian(new PartyId("sender")).withUnit("u");
        ItemState now = RELEASED.withCustodian(new PartyId("receiver")).withStatus(ItemState.SOLD);
        assertThat(now.asBefore(packed)).isEqualTo(RELEASED.withCustodian(new PartyId("receiver")));
        assertThat(now.asBefore(RELEASED.withCustodian(new PartyId("sender")).withAddressee(new PartyId("x"))))
                .isEqualTo(RELEASED.withCustodian(new PartyId("sender")).withAddressee(new PartyId("x")));
    }

    private static List<IndexSpan> spans(int first, int last) {
        return List.of(new IndexSpan(first, last));
    }

    private static List<ItemStateRun> asRuns(ItemState[] items) {
        List<ItemStateRun> runs = new ArrayList<>();
        for (int i = 0; i < items.length; i++) {
            ItemStateRun before = runs.isEmpty() ? null : runs.get(runs.size() - 1);
            if (items[i] == null) {
                continue;
            }
            if (before != null && before.last() == i - 1 && before.state().equals(items[i])) {
                runs.set(runs.size() - 1, new ItemStateRun(before.first(), i, items[i]));
            } else {
                runs.add(new ItemStateRun(i, i, items[i]));
            }
        }
        return runs;
    }
}
