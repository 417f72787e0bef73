package com.jitrace.spi.packfile;

import com.jitrace.spi.Finding;
import java.util.List;
import java.util.stream.Stream;

/**
 * A rule fires if all rows of {@code when} hold, unless it has rows in {@code require} and they all hold.
 *
 * @param at names of steps, {@link #GATE}, {@link #FINAL_CHECK} or {@link #VERDICT}
 * @param arguments the facts whose values fill {@code {0}}, {@code {1}} and so on in its text
 */
public record RuleDefinition(
        String id,
        List<String> at,
        List<Condition> when,
        List<Condition> require,
        Finding.Severity effect,
        LocalizedText text,
        List<String> arguments) {
    public static final String GATE = "gate";
    public static final String FINAL_CHECK = "final-check";
    public static final String VERDICT = "verdict";
    /** In both lists together. */
    public static final int ROWS_MAX = 10;
    /** Where the platform asks, beside the pack's own steps. */
    public static final List<String> PLATFORM_POINTS = List.of(
            GATE,
            "build-in",
            "assemble",
            FINAL_CHECK,
            "release",
            "pack",
            "unpack",
            "ship",
            "receive",
            "sell",
            "return",
            "take-out",
            "disassemble",
            "destroy",
            VERDICT);

    public RuleDefinition {
        at = List.copyOf(at);
        when = List.copyOf(when);
        require = List.copyOf(require);
        arguments = List.copyOf(arguments);
    }

    /** The names of the facts that it reads. */
    public Stream<String> facts() {
        return Stream.concat(
                Stream.concat(when.stream(), require.stream()).flatMap(Condition::facts), arguments.stream());
    }
}
