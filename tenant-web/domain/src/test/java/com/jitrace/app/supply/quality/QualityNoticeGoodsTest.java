package com.jitrace.app.supply.quality;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.supply.hold.PartHold;
import com.jitrace.app.text.ItemNumberRange;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Of the goods that a user names, only own ones count, and exactly these are held back. */
class QualityNoticeGoodsTest {
    @Test
    void ofWhatIsNamedOnlyTheOwnItemsCount() {
        QualityNoticeGoods named = goods("7F3KQ/0-99", "8G4MR/5-5");
        assertThat(names(named.within(stretches("7F3KQ/10-19", "7F3KQ/90-200", "9H5NS/5-5"))))
                .containsExactly("7F3KQ/10-19", "7F3KQ/90-99");
        assertThat(named.within(List.of()).isNothing()).isTrue();
    }

    @Test
    void itemsThatWereMadeOneByOneAreOneStretch() {
        QualityNoticeGoods named = goods("7F3KQ/0-3");
        QualityNoticeGoods own = named.within(stretches("7F3KQ/2-2", "7F3KQ/0-0", "7F3KQ/1-1", "7F3KQ/1-2"));
        assertThat(names(own)).containsExactly("7F3KQ/0-2");
        assertThat(own.count()).isEqualTo(3);
    }

    @Test
    void aLotIsHeldAsAWholeAndItemsStretchByStretch() {
        String lot = "0123456789abcdef0123456789abcdef";
        assertThat(QualityNoticeHandlingService.targets(new QualityNoticeGoods(lot, stretches("7F3KQ/0-3"))))
                .containsExactly(PartHold.Target.ofLot(lot));
        assertThat(QualityNoticeHandlingService.targets(goods("7F3KQ/0-3", "7F3KQ/9-9")))
                .containsExactly(
                        PartHold.Target.ofItems(new BatchRef("7F3KQ"), 0, 3),
                        PartHold.Target.ofItems(new BatchRef("7F3KQ"), 9, 9));
    }

    private static QualityNoticeGoods goods(String... names) {
        return new QualityNoticeGoods("", stretches(names));
    }

    private static List<ItemNumberRange> stretches(String... names) {
        return Arrays.stream(names)
                .map(name -> name.split("[/-]"))
                .map(part -> new ItemNumberRange(
                        new BatchRef(part[0]), Integer.parseInt(part[1]), Integer.parseInt(part[2])))
                .toList();
    }

    private static List<String> names(QualityNoticeGoods goods) {
        return goods.items().stream()
                .map(some -> some.ref() + "/" + some.first() + "-" + some.last())
                .toList();
    }
}
