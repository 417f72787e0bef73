package com.jitrace.acceptance.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.gson.JsonObject;
import com.jitrace.acceptance.SharedSite;
import com.jitrace.rules.Ratio;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.CDPSession;
import com.microsoft.playwright.Page;
import java.util.Comparator;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A cheap phone in a slow network, as Chromium's own tools simulate it: "slow 4G" (562.5 ms to the first byte of every answer, 1.44 Mbit/s down,
 * 0.675 Mbit/s up), a processor four times slower than this machine's, and an empty cache.
 */
final class SlowPhone {
    private static final double LATENCY_MILLIS = 562.5;
    private static final double DOWN_BYTES_A_SECOND = 1.6e6 * 0.9 / 8;
    private static final double UP_BYTES_A_SECOND = 750e3 * 0.9 / 8;
    private static final int PROCESSOR_SLOWER = 4;
    private static final int VISITS = 5;
    /** The target of 1.8 s is 3.2 round trips. */
    private static final double ROUND_TRIPS_MAX = 3.7;

    private static final String LARGEST_PAINT =
            "() => new Promise(done => { let last; new PerformanceObserver(list => last = list.getEntries().at(-1))"
                    + ".observe({type: 'largest-contentful-paint', buffered: true});"
                    + " setTimeout(() => done(Math.round(last.startTime) + ' ' + last.element.tagName), 1500); })";

    private final SharedSite site;

    SlowPhone(SharedSite site) {
        this.site = site;
    }

    /** Opens the page several times with an empty cache, and checks the median of its Largest Contentful Paint. */
    void paintsInTime(String what, String address) {
        List<String[]> seen = IntStream.range(0, VISITS)
                .mapToObj(visit -> once(address).split(" "))
                .sorted(Comparator.comparingInt(paint -> Integer.parseInt(paint[0])))
                .toList();
        String[] median = seen.get(VISITS / 2);
        Ratio.atMost(
                "slow phone: " + what + ": slowest " + seen.getLast()[0] + " ms; median paint of " + median[1],
                Integer.parseInt(median[0]),
                LATENCY_MILLIS,
                ROUND_TRIPS_MAX);
    }

    private String once(String address) {
        try (BrowserContext context = site.newContext(
                site.browser(),
                new Browser.NewContextOptions()
                        .setViewportSize(360, 740)
                        .setDeviceScaleFactor(2)
                        .setIsMobile(true)
                        .setHasTouch(true)
                        .setLocale("en"))) {
            Page page = context.newPage();
            slowDown(page);
            page.navigate(address);
            assertThat(page.getByTestId("verdict").isVisible()).as(address).isTrue();
            return String.valueOf(page.evaluate(LARGEST_PAINT));
        }
    }

    /** Gives a page this network and processor. */
    static void slowDown(Page page) {
        CDPSession tools = page.context().newCDPSession(page);
        tools.send("Network.enable");
        tools.send("Network.emulateNetworkConditions", net());
        JsonObject slower = new JsonObject();
        slower.addProperty("rate", PROCESSOR_SLOWER);
        tools.send("Emulation.setCPUThrottlingRate", slower);
    }

    private static JsonObject net() {
        JsonObject net = new JsonObject();
        net.addProperty("offline", false);
        net.addProperty("latency", LATENCY_MILLIS);
        net.addProperty("downloadThroughput", DOWN_BYTES_A_SECOND);
        net.addProperty("uploadThroughput", UP_BYTES_A_SECOND);
        return net;
    }
}
