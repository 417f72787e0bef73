package com.jitrace.app.measurement;

import com.jitrace.app.table.ImportField;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The header of a column of measured values, such as {@code length [mm]}, {@code 内阻（mΩ）} or {@code speed/rpm}.
 *
 * @param unit "" if it names none
 */
public record MeasuredHeader(String name, String unit) {
    private static final int CHARACTERS_MAX = 200;

    /** Brackets also hold remarks, so only the usual length of a unit counts as one. */
    private static final Pattern WITH_UNIT =
            Pattern.compile("(.*?\\S)\\s*(?:[\\[【](.+)[]】]|[(（]([^(（]{1,12})[)）]|/ ?([^\\s()（）\\[\\]]{1,12}))");

    private static final Pattern BEHIND_NAME = Pattern.compile("(?:[ _,]+(?:in )?|(?<=\\p{IsHan}))(\\S+)");

    private static final Pattern REMARK =
            Pattern.compile("(?i)ist|act(ual)?\\.?|measured|gemessen|\\p{IsHan}*实\\p{IsHan}*");

    public static MeasuredHeader of(String header) {
        Matcher parts = WITH_UNIT.matcher(header);
        if (header.length() > CHARACTERS_MAX || !parts.matches()) {
            return new MeasuredHeader(header, "");
        }
        return new MeasuredHeader(
                parts.group(1),
                Stream.of(parts.group(2), parts.group(3), parts.group(4))
                        .filter(Objects::nonNull)
                        .map(String::strip)
                        .filter(unit -> !REMARK.matcher(unit).matches())
                        .findFirst()
                        .orElse(""));
    }

    /** Whether it has no unit, or one that can be converted into this one. */
    public boolean fits(String wanted) {
        return !(UnitConversion.of(unit, wanted) instanceof UnitConversion.Impossible);
    }

    /** Whether the header is this name, alone or with a unit. Capitals and punctuation do not matter in the name. */
    public static boolean names(String header, String name) {
        return ImportField.spelled(name).test(header)
                || ImportField.spelled(name).test(of(header).name)
                || !unitWithoutBrackets(header, name).isEmpty();
    }

    /** The unit that a header gives to the quantity of this name; "" if its brackets are part of the name. */
    public static String unit(String header, String name) {
        String bare = unitWithoutBrackets(header, name);
        String unit = bare.isEmpty() ? of(header).unit : bare;
        return ImportField.spelled(name).test(header) && unit.equalsIgnoreCase(of(name).unit) ? "" : unit;
    }

    /** As in {@code Pressure psi}, {@code speed_rpm} or {@code 电压V}. */
    private static String unitWithoutBrackets(String header, String name) {
        Matcher rest = BEHIND_NAME.matcher(header);
        return header.length() <= CHARACTERS_MAX
                        && header.regionMatches(true, 0, name, 0, name.length())
                        && rest.region(name.length(), header.length())
                                .useTransparentBounds(true)
                                .matches()
                        && UnitSpellings.isKnown(rest.group(1))
                ? rest.group(1)
                : "";
    }
}
