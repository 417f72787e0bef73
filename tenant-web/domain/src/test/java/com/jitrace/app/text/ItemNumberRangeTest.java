package com.jitrace.app.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.identifier.BatchRef;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class ItemNumberRangeTest {
    private static final int CODES_IN_A_BATCH_MAX = 67_108_864;

    @Test
    void whatAPageWritesCanBeTypedAgainInEachLanguage() {
        Random chance = new Random(22);
        for (int round = 0; round < 500; round++) {
            int first = chance.nextInt(CODES_IN_A_BATCH_MAX >> chance.nextInt(26));
            ItemNumberRange items = new ItemNumberRange(new BatchRef("7F3KQ"), first, first + chance.nextInt(3) * 700);
            for (Language language : Language.CONSOLE) {
                assertThat(ItemNumberRange.read(items.in(Texts.in(language)))).contains(items);
            }
        }
    }

    @Test
    void peopleCountFromOneAndProgramsFromZero() {
        assertThat(List.of("7F3KQ/11-19", "7f3kq 12-20", "7F3KQ 12–20", " 7F3KQ No.12 to 20 "))
                .allSatisfy(text -> assertThat(ItemNumberRange.read(text))
                        .contains(new ItemNumberRange(new BatchRef("7F3KQ"), 11, 19)));
        assertThat(List.of("7F3KQ 0", "7F3KQ 5-4", "7F3KQ", "7F3KQ12", "7F3KQ 1,2"))
                .allSatisfy(text -> assertThat(ItemNumberRange.read(text)).isEmpty());
    }

    @Test
    void onlyTheNamesOfProgramsAreWordedForPeople() {
        assertThat(ItemNumberRange.forPeople("7F3KQ/0, 7F3KQ/949-999, SEALS 7", Texts.in(Language.ENGLISH)))
                .isEqualTo("7F3KQ no. 1, 7F3KQ no. 950 to 1,000, SEALS 7");
    }
}
