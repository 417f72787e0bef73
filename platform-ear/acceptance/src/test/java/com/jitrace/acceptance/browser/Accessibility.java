package com.jitrace.acceptance.browser;

import com.deque.html.axecore.playwright.AxeBuilder;
import com.jitrace.rules.TestSize;
import com.microsoft.playwright.Frame;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Checks WCAG 2.2 AA with axe, in the page itself: {@link AxeBuilder#analyze} loads it anew and opens a second page for each check. */
final class Accessibility {
    private static final String SCRIPT = AxeBuilder.getAxeScript() + ";\n" + ownScript();

    private Accessibility() {}

    /** For each broken rule its id and the first element that breaks it. */
    static List<String> violations(Page page) {
        PageReadiness.await(page);
        List<String> found = new ArrayList<>();
        for (Frame frame : page.frames()) {
            if (!Boolean.TRUE.equals(frame.evaluate("'findViolations' in window"))) {
                frame.evaluate(SCRIPT);
            }
            ((List<?>) frame.evaluate("eachText => findViolations(eachText)", TestSize.isFull()))
                    .forEach(violation -> found.add(String.valueOf(violation)));
        }
        return found;
    }

    private static String ownScript() {
        try (InputStream script = Accessibility.class.getResourceAsStream("/accessibility.js")) {
            return new String(Objects.requireNonNull(script).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
