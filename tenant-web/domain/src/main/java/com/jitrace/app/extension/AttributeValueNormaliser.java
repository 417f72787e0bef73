package com.jitrace.app.extension;

import com.jitrace.app.text.DayParser;
import com.jitrace.app.text.SpellingNormaliser;
import com.jitrace.app.text.TestResultParser;
import com.jitrace.app.text.YesNoParser;
import com.jitrace.spi.MessageBundle;
import com.jitrace.spi.ProductAttribute;
import com.jitrace.spi.ValueType;
import java.time.YearMonth;
import java.util.List;
import java.util.stream.Stream;

/** Turns days, words and choices as people write them into the canonical text that packs check. */
final class AttributeValueNormaliser {
    private AttributeValueNormaliser() {}

    /** The text itself when it is canonical already, or has not exactly one meaning that the attribute allows. */
    static String canonical(PackDescription pack, ProductAttribute attribute, String typed) {
        if (typed.isEmpty() || attribute.check(typed).isEmpty()) {
            return typed;
        }
        List<String> meanings = meanings(pack, attribute, typed).distinct().toList();
        List<String> allowed = meanings.size() == 1
                ? meanings
                : meanings.stream()
                        .filter(one -> attribute.check(one).isEmpty())
                        .toList();
        return allowed.size() == 1 ? allowed.getFirst() : typed;
    }

    private static Stream<String> meanings(PackDescription pack, ProductAttribute attribute, String typed) {
        if (attribute.type() instanceof ValueType.Day) {
            return days(typed);
        } else if (attribute.type() instanceof ValueType.Text) {
            // a field that takes a day or a month is a text with a pattern
            return days(typed).filter(day -> attribute.check(day).isEmpty());
        }
        String word = SpellingNormaliser.fold(typed);
        String meant = attribute.type() instanceof ValueType.YesNo
                        || choices(attribute).contains("yes")
                ? YesNoParser.read(typed)
                        .or(() -> TestResultParser.read(typed))
                        .map(yes -> yes ? "yes" : "no")
                        .orElse(word)
                : word;
        return choices(attribute).stream()
                .filter(id -> SpellingNormaliser.fold(id).equals(meant)
                        || MessageBundle.LANGUAGES.stream()
                                .anyMatch(language -> SpellingNormaliser.fold(
                                                pack.texts(language).choice(attribute, id))
                                        .equals(word)));
    }

    static List<String> choices(ProductAttribute attribute) {
        return attribute.type() instanceof ValueType.Choice choice
                ? choice.ids()
                : attribute.type() instanceof ValueType.YesNo ? List.of("yes", "no") : List.of();
    }

    private static Stream<String> days(String typed) {
        return DayParser.meanings(typed).stream()
                .map(day -> day.first().equals(day.last())
                        ? day.first().toString()
                        : YearMonth.from(day.first()).toString());
    }
}
