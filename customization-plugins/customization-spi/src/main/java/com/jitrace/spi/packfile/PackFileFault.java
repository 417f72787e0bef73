package com.jitrace.spi.packfile;

import java.util.List;
import java.util.stream.Stream;

/**
 * What is wrong with a pack file.
 *
 * @param place like {@code rules[2].when[1]}, counted from 1; "" for the whole file
 * @param arguments the faulty value first, cut to 60 characters, then limits
 */
public record PackFileFault(String place, Cause cause, List<String> arguments) {
    private static final int ARGUMENT_CHARACTERS_MAX = 60;

    public enum Cause {
        /** With line and column. */
        NOT_JSON,
        OTHER_FORMAT,
        MISSING,
        UNKNOWN_KEY,
        WRONG_FORM,
        BAD_ID,
        RESERVED_ID,
        REPEATED_ID,
        TOO_MANY,
        BAD_TEXT,
        BAD_LANGUAGE,
        BAD_UNIT,
        BAD_CHOICES,
        BAD_LIMIT,
        REVERSED_LIMITS,
        ONLY_IN_STEPS,
        ONLY_IN_JARS,
        UNKNOWN_STEP,
        NO_POINT,
        UNKNOWN_FACT,
        FACT_NOT_KNOWN_THERE,
        OPERATOR_DOES_NOT_FIT,
        VALUE_MISSING,
        VALUE_DOES_NOT_FIT,
        NOT_FOR_PAGE
    }

    public PackFileFault {
        arguments = arguments.stream()
                .map(one -> one.substring(0, Math.min(one.length(), ARGUMENT_CHARACTERS_MAX)))
                .toList();
    }

    static PackFileFault of(String place, Cause cause, Object... arguments) {
        return new PackFileFault(
                place, cause, Stream.of(arguments).map(Object::toString).toList());
    }

    /** The place of a list's element. */
    static String element(String list, int index) {
        return list + "[" + (index + 1) + "]";
    }
}
