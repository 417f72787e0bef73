package com.jitrace.acceptance.browser;

import com.jitrace.acceptance.Running;
import com.microsoft.playwright.Browser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Counts the pages that each test class loads, which {@code .ci/report} compares with {@code .ci/budget}. JUnit finds it as a service. */
public final class PageLoads implements AfterAllCallback {
    private static final AtomicInteger LOADS = new AtomicInteger();

    static Browser countedIn(Browser browser) {
        browser.onContext(context -> context.onPageLoad(page -> {
            if (page.url().startsWith("http")) {
                LOADS.incrementAndGet();
            }
        }));
        return browser;
    }

    @Override
    public void afterAll(ExtensionContext context) throws IOException {
        String name = context.getRequiredTestClass().getSimpleName();
        int loads = LOADS.getAndSet(0);
        if (name.endsWith("IT") || loads > 0) {
            Files.writeString(
                    Running.root().resolve("platform-ear/acceptance/target/page-loads"),
                    name + " " + loads + "\n",
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
        }
    }
}
