package com.jitrace.app.goods.fileimport;

import com.jitrace.app.goods.code.Code;
import com.jitrace.app.goods.code.LabelText;
import com.jitrace.app.goods.outcome.BlockReason;
import com.jitrace.app.goods.outcome.Refusal;
import com.jitrace.app.text.Texts;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * A fault in one cell of an imported file.
 *
 * @param row number of the row, 1 = the first below the header
 * @param column the column's header in the file, or "" for the whole row
 * @param value as in the file, cut to 100 characters
 * @param problem key of the text that says what is wrong
 * @param suggestion what to write instead, or ""
 * @param refusal why the goods cannot be moved, exactly if that is the problem
 */
public record RowFault(
        int row, String column, String value, Kind problem, String suggestion, Optional<Refusal> refusal) {
    private static final int VALUE_CHARACTERS_MAX = 100;

    /** Spreadsheets keep 15 of the 18 digits of an SSCC. */
    private static final Pattern CUT_SSCC = Pattern.compile("[0-9]{15}000|[0-9][.,][0-9]+[eE]\\+?1[67]");

    /** The kinds of fault; the REST API uses the names. */
    public enum Kind {
        CELLS,
        CODE_MISSING,
        CODE_MISTYPED,
        CODE_UNKNOWN,
        CODE_TWICE,
        REGION_UNKNOWN,
        REGION_MISSING,
        CITY_TOO_LONG,
        TIME_FORM,
        TIME_WINDOW,
        ADDRESSEE,
        /** The case or pallet to pack into is missing. */
        INTO,
        LOT,
        /** In a file of sales, the row is a refund or has sold nothing. */
        NO_SALE,
        /** In a file of returns, the row is a sale. */
        NO_RETURN,
        /** The same file was committed before. */
        SENT_BEFORE,
        /** The named goods cannot be moved like this now; {@link #refusal} says why. */
        REFUSED
    }

    public RowFault {
        value = value.substring(0, Math.min(value.length(), VALUE_CHARACTERS_MAX));
    }

    RowFault(int row, String column, String value, Kind problem, String suggestion) {
        this(row, column, value, problem, suggestion, Optional.empty());
    }

    /** Key of its text. */
    public String textKey() {
        if ((problem == Kind.CODE_MISTYPED || problem == Kind.INTO)
                && CUT_SSCC.matcher(value).matches()) {
            return "movements.sscc-cut";
        }
        if (problem == Kind.CODE_MISTYPED
                && LabelText.onOtherKeyboards(value).stream()
                        .anyMatch(code -> code.value().equals(suggestion))) {
            return "capture.keyboard";
        }
        if (problem == Kind.CODE_MISTYPED && hasWrongLength()) {
            return "movements.code-length";
        }
        return refusal.map(Refusal::code).orElse("movements.fault." + problem.name());
    }

    private boolean hasWrongLength() {
        String serial = LabelText.of(value).serial();
        return value.length() < VALUE_CHARACTERS_MAX
                && serial.matches("[0-9A-Za-z]+")
                && serial.length() != Code.LENGTH;
    }

    /** For API clients: the kind, or the obstacle for the goods, like NOT_RELEASED or AUTH_REGION. */
    public String code() {
        return refusal.map(Refusal::code)
                .map(key -> key.substring(key.indexOf('.') + 1)
                        .toUpperCase(Locale.ROOT)
                        .replace('-', '_'))
                .orElse(problem.name());
    }

    /**
     * What is wrong, and what to do.
     *
     * @param party gives the name of a party by its id
     */
    public String sentence(Texts texts, ImportFile file, UnaryOperator<String> party) {
        if (refusal.isPresent()) {
            return refusal.get()
                    .blocked()
                    .map(one -> refusal.get()
                            .sentence(
                                    texts,
                                    value,
                                    1,
                                    one.why() == BlockReason.UNDER_WAY ? party.apply(one.other()) : one.other()))
                    .orElseGet(() -> refusal.get().sentence(texts));
        }
        return switch (problem) {
            case CODE_TWICE -> texts.say(textKey(), String.valueOf(file.table().line(Integer.parseInt(suggestion))));
            case CODE_MISTYPED ->
                texts.say(textKey(), LabelText.of(value).serial().length(), Code.LENGTH);
            default -> texts.say(textKey(), file.zone().getId());
        };
    }
}
