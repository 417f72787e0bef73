package com.jitrace.app.text;

import java.util.Optional;
import java.util.regex.Pattern;

/** Reads the result of a test as benches and inspectors write it. */
public final class TestResultParser {

    private static final Pattern PASSED = Pattern.compile("ok|pass(ed)?|good|合格|通过|io|bestanden|conforme");
    private static final Pattern FAILED =
            Pattern.compile("ng|nok|notok|fail(ed)?|bad|rejected|不合格|不通过|未通过|不良|失败|nio|nichtbestanden|non?conforme");

    private TestResultParser() {}

    /** Whether it passed; empty for any other word. */
    public static Optional<Boolean> read(String typed) {
        String word = SpellingNormaliser.fold(typed);
        if (PASSED.matcher(word).matches()) {
            return Optional.of(true);
        }
        return FAILED.matcher(word).matches() ? Optional.of(false) : Optional.empty();
    }
}
