package com.jitrace.app.web.console.form;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.BatchRef;
import org.junit.jupiter.api.Test;

class RangeFormTest {
    private static final int CODES = 500;

    private final RangeForm form = new RangeForm(ref -> ref.value().equals("7F3KQ") ? CODES : 0);

    @Test
    void aBatchAloneMeansAllOfIt() {
        form.setBatch(" 7f3kq ");
        assertThat(form.selection()).isEqualTo(new GoodsSelection.Range(new BatchRef("7F3KQ"), 0, CODES - 1));
    }

    @Test
    void peopleCountFromOne() {
        form.setBatch("7F3KQ");
        form.setFirst(1);
        form.setLast(6);
        assertThat(form.selection()).isEqualTo(new GoodsSelection.Range(new BatchRef("7F3KQ"), 0, 5));
        form.setFirst(null);
        assertThat(form.selection()).isEqualTo(new GoodsSelection.Range(new BatchRef("7F3KQ"), 0, 5));
        form.setFirst(500);
        form.setLast(null);
        assertThat(form.selection()).isEqualTo(new GoodsSelection.Range(new BatchRef("7F3KQ"), 499, 499));
    }

    /** The use case refuses it, with the message about the range. */
    @Test
    void thereIsNoItemZero() {
        form.setBatch("7F3KQ");
        form.setFirst(0);
        assertThat(form.selection().first()).isNegative();
    }

    @Test
    void numbersAreSaidAndReadAsPeopleCount() {
        assertThat(ItemNumberIndexConverter.forPeople("7F3KQ 57-59")).isEqualTo("7F3KQ 58–60");
        assertThat(ItemNumberIndexConverter.forPeople("7F3KQ 0-0")).isEqualTo("7F3KQ 1");
        assertThat(ItemNumberIndexConverter.forPeople("7F3KQ0000000000000AB")).isEqualTo("7F3KQ0000000000000AB");
        assertThat(ItemNumberIndexConverter.fromPeople("7F3KQ 58–60")).isEqualTo("7F3KQ 57-59");
        assertThat(ItemNumberIndexConverter.fromPeople("7f3kq 1")).isEqualTo("7f3kq 0-0");
        assertThat(ItemNumberIndexConverter.fromPeople("395060000000000016")).isEqualTo("395060000000000016");
        assertThat(ItemNumberIndexConverter.fromPeople("7F3KQ 0"))
                .as("there is no item 0")
                .isEqualTo("7F3KQ 0 ?");
    }
}
