package com.jitrace.app.organisation.tenancy;

import java.util.regex.Pattern;

/** The database refuses to compare an ASCII column, such as an id, with other characters. */
public final class AsciiColumn {
    private static final Pattern OTHER_CHARACTER = Pattern.compile("[^ -~]");

    private AsciiColumn() {}

    /** The typed text with "~" for each other character, so that a search for it fails without an error. */
    public static String searchValue(String typed) {
        return OTHER_CHARACTER.matcher(typed).replaceAll("~");
    }
}
