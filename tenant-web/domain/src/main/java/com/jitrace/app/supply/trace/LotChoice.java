package com.jitrace.app.supply.trace;

import com.jitrace.app.text.Texts;
import java.util.List;
import java.util.stream.Collectors;

/**
 * One of the meanings of a lot number that fits several lots.
 *
 * @param of the text that names exactly these goods, wherever a trace, notice or recall by contents takes one
 * @param product its name; "" for the choice of all lots, and if the organisation does not know it
 * @param maker its name, or "" for the choice of all lots
 * @param items 0 for a lot of counted pieces
 */
public record LotChoice(String of, String product, String maker, long items) {

    /** What a person chooses by. */
    public String in(Texts texts) {
        if (maker.isEmpty()) {
            return texts.say("trace.choice.all", items);
        }
        return texts.say(
                "trace.choice.lot", product.isEmpty() ? texts.say("trace.choice.goods") : product, maker, items);
    }

    /** The choices for a sentence, each with the text that names it. */
    public static String listed(List<LotChoice> choices, Texts texts) {
        return choices.stream()
                .map(choice -> choice.of() + " (" + choice.in(texts) + ")")
                .collect(Collectors.joining("; "));
    }
}
