package com.jitrace.app.web.console.flow;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestConsole;
import com.jitrace.app.web.testing.TestFacelet;
import java.util.Map;
import org.junit.jupiter.api.Test;

public class ChannelMapWordingIT {
    /** Stands for the page's bean and its sums. */
    public record Checks(long guessed) {
        public Checks checks() {
            return this;
        }
    }

    @Test
    void theMapDeniesGuessingOnlyWhileItShowsNoGuesses() {
        assertThat(statement(0)).contains("does not guess");
        assertThat(statement(56)).isEmpty();
    }

    /** In an installation without an address database. */
    private static String statement(long guessed) {
        return TestConsole.at(
                TestBrand.shared(),
                "flows.xhtml",
                () -> TestFacelet.text(
                        "console/flows.xhtml",
                        "ui|fragment:has(> ui|include[src$=no-places.xhtml])",
                        Map.of(
                                "shell",
                                TestApplication.running().the(ConsolePageContext.class),
                                "alertsPage",
                                Map.of("withoutPlaces", true),
                                "channelsPage",
                                new Checks(guessed))));
    }
}
