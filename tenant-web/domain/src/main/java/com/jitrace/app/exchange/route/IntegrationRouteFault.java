package com.jitrace.app.exchange.route;

import com.jitrace.app.extension.PackFinding;
import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.Texts;
import java.util.List;
import java.util.stream.Stream;

/**
 * What is wrong with a document or a run, worded when it was found.
 *
 * @param line of a table, or the number of an event; 0 for neither
 * @param code stable, for programs
 */
public record IntegrationRouteFault(
        int line, String column, String value, String code, BilingualText sentence, String suggestion) {
    /** The column of a fault in an EPCIS document. */
    public static final String EVENT = "event";

    private static final int CHARACTERS_MAX = 500;

    public IntegrationRouteFault {
        column = cut(column, CHARACTERS_MAX);
        value = cut(value, CHARACTERS_MAX);
        suggestion = cut(suggestion, CHARACTERS_MAX);
        sentence = new BilingualText(cut(sentence.english(), CHARACTERS_MAX), cut(sentence.chinese(), CHARACTERS_MAX));
    }

    public static IntegrationRouteFault of(String key, Object... arguments) {
        return worded(key, BilingualText.of(key, arguments));
    }

    public static IntegrationRouteFault worded(String code, BilingualText sentence) {
        return new IntegrationRouteFault(0, "", "", code, sentence, "");
    }

    /** What was left out of a document, then the packs' warnings about the rest. */
    public static List<IntegrationRouteFault> withFindings(
            List<IntegrationRouteFault> leftOut, List<PackFinding> findings) {
        return Stream.concat(leftOut.stream(), findings.stream().map(finding -> worded(finding.code(), finding.text())))
                .toList();
    }

    public IntegrationRouteFault about(String subject) {
        return new IntegrationRouteFault(line, column, subject, code, sentence, suggestion);
    }

    public String in(Texts texts) {
        String why = sentence.in(texts.language());
        String named = why.contains(value) ? why : value + ": " + why;
        return line == 0
                ? named
                : texts.say(column.equals(EVENT) ? "routes.in-event" : "list.in-line", String.valueOf(line), named);
    }

    static String cut(String text, int charactersMax) {
        return text.length() <= charactersMax ? text : text.substring(0, charactersMax - 1) + "…";
    }
}
