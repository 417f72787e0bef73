package com.jitrace.app.table;

import com.jitrace.app.text.BilingualText;
import com.jitrace.app.text.LocalisableMessage;
import com.jitrace.app.text.Texts;
import java.util.function.Function;

/**
 * Why a form or a row of a file is not taken.
 *
 * @param line as a spreadsheet shows it; 0 for a form, or for the file as a whole
 * @param field "" when it is about no single field
 * @param code for programs; usually the key of the sentence
 * @param value the faulty one, cut to 100 characters; or ""
 * @param suggestion what was expected or may be meant, or ""
 */
public record FieldFault(int line, String field, LocalisableMessage why, String code, String value, String suggestion) {
    public static final int VALUE_CHARACTERS_MAX = 100;

    public FieldFault {
        value = cut(value);
    }

    /** As much of a cell as a fault shows. */
    public static String cut(String cell) {
        return cell.substring(0, Math.min(cell.length(), VALUE_CHARACTERS_MAX));
    }

    public FieldFault(int line, String field, LocalisableMessage why) {
        this(line, field, why, why.key(), "", "");
    }

    public static FieldFault of(String field, String key, Object... arguments) {
        return new FieldFault(0, field, LocalisableMessage.of(key, arguments));
    }

    /** For a row that has more or fewer cells than the header. */
    public static FieldFault ofCellCount(int line) {
        return of("", "list.cells").inLine(line);
    }

    /** For a fault that a pack or a rule puts into words itself. */
    public static FieldFault worded(String field, String code, Function<Texts, String> words) {
        return new FieldFault(
                        0,
                        field,
                        LocalisableMessage.ofPack(BilingualText.by(language -> words.apply(Texts.in(language)))))
                .withCode(code);
    }

    public FieldFault inLine(int number) {
        return new FieldFault(number, field, why, code, value, suggestion);
    }

    public FieldFault withCode(String other) {
        return new FieldFault(line, field, why, other, value, suggestion);
    }

    public FieldFault withValue(String faulty) {
        return new FieldFault(line, field, why, code, faulty, suggestion);
    }

    public FieldFault withSuggestion(String meant) {
        return new FieldFault(line, field, why, code, value, meant);
    }

    /** Its reason for a person, without a last sentence that tells programs their parameters. */
    public String withoutParameters(Texts texts) {
        String text = why.in(texts);
        int start = text.lastIndexOf(texts.say("table.by-rest"));
        return start < 0 ? text : text.substring(0, start).strip();
    }

    public String in(Texts texts) {
        return line == 0 ? why.in(texts) : texts.say("list.in-line", String.valueOf(line), why.in(texts));
    }
}
