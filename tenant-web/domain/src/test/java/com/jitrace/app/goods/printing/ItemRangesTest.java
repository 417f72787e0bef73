package com.jitrace.app.goods.printing;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.selection.ItemSet;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.text.ItemNumberRange;
import com.jitrace.chain.entry.EventGoods;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class ItemRangesTest {
    @Test
    void aLargeAndScatteredSetIsStoredWholeAndDividedIntoValidEntries() {
        ItemSet items = ItemSet.of(new BatchRef("7F3KQ"), 0, 250_000)
                .or(ItemSet.of(IntStream.range(0, 5_000)
                        .map(at -> 900_000 + 3 * at)
                        .mapToObj(first -> new ItemNumberRange(new BatchRef("7F3KQ"), first, first + 1))
                        .toList()));
        assertThat(ItemRanges.parse(new BatchRef("7F3KQ"), ItemRanges.text(items))
                        .stretches())
                .isEqualTo(items.stretches());
        List<EventGoods.Loose> entries = ItemRanges.portions(items).stream()
                .map(portion -> new EventGoods.Loose(portion.items()))
                .toList();
        assertThat(entries.stream().mapToLong(EventGoods::touches).sum()).isEqualTo(items.count());
        assertThat(ItemSet.ofItems(entries.stream()
                                .flatMap(entry -> entry.items().stream())
                                .toList())
                        .stretches())
                .isEqualTo(items.stretches());
    }
}
