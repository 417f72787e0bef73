package com.jitrace.app.supply.recall;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.entry.RecallScope;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The scopes must fit into an entry, and together cover all items. */
class AssemblyRecallServiceTest {
    @Test
    void aLongStretchIsSeveralEntriesWithoutAGap() {
        List<RecallScope> scopes =
                AssemblyRecallService.scopes(List.of(stretch(5, 5), stretch(10, 9 + 2 * ChainLimits.ENTRY_ITEMS_MAX)));
        assertThat(scopes).hasSize(3);
        assertThat(ranges(scopes))
                .containsExactly(
                        "5,10-" + (8 + ChainLimits.ENTRY_ITEMS_MAX),
                        (9 + ChainLimits.ENTRY_ITEMS_MAX) + "-" + (8 + 2 * ChainLimits.ENTRY_ITEMS_MAX),
                        String.valueOf(9 + 2 * ChainLimits.ENTRY_ITEMS_MAX));
    }

    @Test
    void scatteredItemsAreAsManyEntriesAsTheirRangesNeed() {
        List<ItemNumberRange> scattered = new ArrayList<>();
        for (int i = 0; i <= ChainLimits.ENTRY_RANGES_MAX; i++) {
            scattered.add(stretch(2 * i, 2 * i));
        }
        assertThat(AssemblyRecallService.scopes(scattered)).hasSize(2);
        assertThat(AssemblyRecallService.scopes(scattered.subList(1, scattered.size())))
                .hasSize(1);
    }

    private static List<String> ranges(List<RecallScope> scopes) {
        return scopes.stream()
                .map(scope ->
                        ((RecallScope.OfItems) scope).items().get(0).ranges().toString())
                .toList();
    }

    private static ItemNumberRange stretch(int first, int last) {
        return new ItemNumberRange(new BatchRef("7F3KQ"), first, last);
    }
}
