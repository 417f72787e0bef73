package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.verification.VerdictState;
import com.jitrace.app.consumer.verification.VerdictWording;
import java.util.Set;

/** The card at the top of a verdict's page: its symbol, and what the consumer can do next. */
public final class VerdictCard {
    private final VerdictWording wording;
    private final ItemPageParameters asked;

    VerdictCard(VerdictWording wording, ItemPageParameters asked) {
        this.wording = wording;
        this.asked = asked;
    }

    /** The colour whose symbol is shown; good news has the tick, also in blue. */
    public String symbol() {
        return wording.isReassuring() ? "green" : wording.colour();
    }

    public String facts() {
        return String.join(" ", wording.aboutTheSale());
    }

    public String earlierChecks() {
        return wording.earlierChecks().orElse("");
    }

    /** Whether the main button leads to a report. After a recall, the brand's own instruction is the next step; a report needs the database. */
    public boolean isWarning() {
        return Set.of("red", "amber").contains(wording.colour())
                && !Set.of(VerdictState.RECALLED, VerdictState.UNAVAILABLE)
                        .contains(wording.verdict().state());
    }

    public boolean isOtherRegion() {
        return wording.isMeantForOtherRegion();
    }

    /** The address of this page. */
    public String again() {
        return asked.forLocation(asked.location());
    }

    /** The address of the report form. */
    public String report() {
        return "/report" + asked.address().path() + "?" + asked.kept() + asked.namedPlace();
    }

    /** The same with a kind of report chosen. */
    public String reportOf(String kind) {
        return report() + "&kind=" + kind;
    }
}
