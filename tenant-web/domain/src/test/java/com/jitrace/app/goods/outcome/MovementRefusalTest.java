package com.jitrace.app.goods.outcome;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import org.junit.jupiter.api.Test;

class MovementRefusalTest {
    @Test
    void itsArgumentsFillTheTextAndSurviveANewSubject() {
        MovementRefusal refusal =
                new MovementRefusal("", "recall.secured").withArguments(7, 1200).withSubject("7F3KQ");

        assertThat(refusal.sentence(Texts.in(Language.ENGLISH))).isEqualTo("7 of 1,200 items are off sale");
    }

    @Test
    void itsArgumentsFollowThoseOfBlockedGoods() {
        MovementRefusal refusal = MovementObstacle.of(
                        MovementRefusalReason.UNDER_WAY, ItemRangeOrUnit.items(new BatchRef("7F3KQ"), 0, 2), "Merchant")
                .refusal()
                .withArguments(18);

        assertThat(refusal.textArguments()).containsExactly(refusal.subject(), 3, "Merchant", "", 18);
    }
}
