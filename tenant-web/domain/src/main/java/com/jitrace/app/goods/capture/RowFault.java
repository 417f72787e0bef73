package com.jitrace.app.goods.capture;

import com.jitrace.app.goods.code.LabelText;
import java.time.ZoneId;
import java.util.Locale;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * A fault in one cell of an imported file.
 *
 * @param row number of the row, 1 = the first below the header
 * @param column the column's header in the file, or "" for the whole row
 * @param value as in the file, cut to 100 characters
 * @param problem key of the text that says what is wrong
 * @param suggestion what to write instead, or ""
 * @param trouble why the goods cannot be moved, exactly if that is the problem
 */
public record RowFault(
        int row, String column, String value, Kind problem, String suggestion, Optional<Recorded.Trouble> trouble) {
    private static final int VALUE_CHARACTERS_MAX = 100;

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
        /** The named goods cannot be moved like this now; {@link #trouble} says why. */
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
        if (problem == Kind.CODE_MISTYPED
                && LabelText.onOtherKeyboards(value).stream()
                        .anyMatch(code -> code.value().equals(suggestion))) {
            return "capture.keyboard";
        }
        return trouble.map(Recorded.Trouble::code).orElse("movements.fault." + problem.name());
    }

    /** For API clients: the kind, or the obstacle for the goods, like NOT_RELEASED or AUTH_REGION. */
    public String code() {
        return trouble.map(Recorded.Trouble::code)
                .map(key -> key.substring(key.indexOf('.') + 1)
                        .toUpperCase(Locale.ROOT)
                        .replace('-', '_'))
                .orElse(problem.name());
    }

    /** The arguments of the text: the cell, the number of things, the other party or unit, and the remedy; or the file's time zone. */
    public Object[] words(UnaryOperator<String> party, ZoneId zone) {
        return trouble.flatMap(Recorded.Trouble::hindrance)
                .map(hindrance -> new Object[] {
                    value,
                    1,
                    hindrance.why() == Obstacle.UNDER_WAY ? party.apply(hindrance.other()) : hindrance.other(),
                    hindrance.remedy()
                })
                .orElse(new Object[] {zone.getId()});
    }
}
