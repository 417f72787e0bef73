package com.jitrace.app.goods.outcome;

import com.jitrace.app.text.Texts;
import java.util.Optional;

/**
 * Why a step with goods was not recorded.
 *
 * @param subject the code, batch, items or unit concerned, or ""
 * @param code key of the text that says what to do
 * @param blocked the goods and their obstacle, if that is the reason; the text then names the goods
 * @param region the place and the authorised ones, if that is the reason
 */
public record Refusal(String subject, String code, Optional<BlockedGoods> blocked, Optional<UncoveredRegion> region) {
    public Refusal(String subject, String code, Optional<BlockedGoods> blocked) {
        this(subject, code, blocked, Optional.empty());
    }

    public Refusal(String subject, String code) {
        this(subject, code, Optional.empty());
    }

    /** The text of a reason that names no goods. */
    public String sentence(Texts texts) {
        return region.map(one -> one.sentence(texts)).orElseGet(() -> texts.say(code));
    }
}
