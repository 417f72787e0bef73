package com.jitrace.app.supply.quality;

import jakarta.persistence.Embeddable;
import java.util.List;

/**
 * What was found and done about a fault: the disciplines D3 to D7 of an 8D report. What is not known yet is "".
 *
 * @param containment what protects the customer until the cause is removed
 * @param rootCause why the fault arose, and why it was not noticed
 * @param correctiveAction what removes the cause
 * @param verification how the action was put in place and shown to work
 * @param prevention what keeps this and similar faults from coming back
 */
@Embeddable
public record CorrectiveMeasures(
        String containment, String rootCause, String correctiveAction, String verification, String prevention) {
    public static final CorrectiveMeasures NONE = new CorrectiveMeasures("", "", "", "", "");
    public static final int CHARACTERS_MAX = 2_000;

    /** One of them; its title is the text {@code quality.measure.<name>}. */
    public record Measure(String name, String words) {}

    public CorrectiveMeasures {
        containment = tidy(containment);
        rootCause = tidy(rootCause);
        correctiveAction = tidy(correctiveAction);
        verification = tidy(verification);
        prevention = tidy(prevention);
    }

    /** A browser counts a line break as one character, and sends it as two. */
    static String tidy(String typed) {
        return typed.replace("\r\n", "\n").strip();
    }

    /** In the order of the report, also the empty ones. */
    public List<Measure> all() {
        return List.of(
                new Measure("containment", containment),
                new Measure("rootCause", rootCause),
                new Measure("correctiveAction", correctiveAction),
                new Measure("verification", verification),
                new Measure("prevention", prevention));
    }

    boolean isTooLong() {
        return all().stream().anyMatch(one -> one.words().length() > CHARACTERS_MAX);
    }
}
