package com.jitrace.acceptance.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.ClientAddresses;
import com.jitrace.acceptance.FreshBrand;
import com.jitrace.acceptance.Screenshots;
import com.jitrace.acceptance.browser.OrganisationClient.Kind;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.PlaywrightAssertions;
import com.microsoft.playwright.options.WaitUntilState;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/** The page behind a printed code, as a consumer sees it: each verdict is brought about by its real cause. */
record VerdictPageWalk(FreshBrand site) {
    private static final double WORK_MILLIS_MAX = 240_000;

    /** A licence that really ends during the test would end too early on a busy machine. */
    private String itemOfARetiredBrand() throws IOException, SQLException {
        SecondBrand leaver = new SecondBrand(site);
        String code = leaver.withCodes().id(Kind.CODE);
        try (Connection connection = site.connect(leaver.brand().team().database());
                Statement statement = connection.createStatement()) {
            assertThat(statement.executeUpdate("UPDATE rm_licence SET until_time = 1"))
                    .isPositive();
        }
        return site.url() + "/c/" + code;
    }

    void everyStateReadsWellInBothLanguagesOnAnyScreenByDayAndByNight() throws Exception {
        Map<String, String> states = states();
        try (Onlookers onlookers = new Onlookers(site, site.browser())) {
            for (var each : states.entrySet()) {
                onlookers.see(each.getKey(), each.getValue());
            }
            ReadModels.outOfReach(
                    site.started(), site.item("OPEN"), () -> onlookers.see("UNAVAILABLE", site.item("OPEN")));
            String open = site.item("OPEN");
            onlookers.look("place-several", open + "?city=Valencia");
            onlookers.look("place-none", open + "?city=Qqqqqq");
            onlookers.look("place-country", open + "?country=GB");
            onlookers.look("compare-picture", open + "?compare=1");
            onlookers.look("compare-sign", open + "?compare=2");
            onlookers.look("compare-differs", open + "?compare=differs");
            onlookers.look("compare-same", open + "?compare=same");
            onlookers.look("place-cities", open + "?province=CN-GD");
            onlookers.look("map", site.item("SOLD") + "?near=DE-BE");
            System.out.println("consumer page: " + onlookers.summary());
        }
    }

    private Map<String, String> states() throws IOException, SQLException {
        Map<String, String> states = new LinkedHashMap<>();
        for (String state : List.of(
                "MATCH",
                "OPEN",
                "REPEATED",
                "MISMATCH",
                "SOLD",
                "RECALLED",
                "NOT_RELEASED",
                "CANCELLED",
                "UNKNOWN",
                "MISTYPED")) {
            states.put(state, site.item(state));
        }
        states.put("RETIRED", itemOfARetiredBrand());
        return states;
    }

    void thePageNeedsNoScript() throws IOException {
        try (Visitor visitor = new Visitor(site, site.browser())) {
            visitor.sees(site.item("MATCH"), "MATCH", "Status and place both fit.", "状态与地点均相符");
        }
    }

    /** It has a client address of its own, because it uses up the free guesses. */
    void aReaderOfManyUnknownCodesPaysForEachWithNewWork() {
        try (BrowserContext context = site.newContext(site.browser())) {
            context.setExtraHTTPHeaders(ClientAddresses.header(ClientAddresses.next()));
            context.addInitScript("delete Crypto.prototype.subtle;");
            context.setDefaultTimeout(WORK_MILLIS_MAX);
            Page page = context.newPage();
            page.navigate(site.url() + "/console/signin.xhtml");
            List<?> codes = (List<?>)
                    page.evaluate(
                            "import('/static/verifier.js').then(v => [...'0123456789ABC'].map(s => s.padStart(19, 'Z')).map(c => c + v.check(c)))");
            for (Object code : codes.subList(1, codes.size())) {
                page.navigate(
                        site.url() + "/c/" + code, new Page.NavigateOptions().setWaitUntil(WaitUntilState.COMMIT));
                page.waitForSelector("[data-state=UNKNOWN]");
            }
            assertThat(page.url()).contains("&work=");
            assertThat(context.request()
                            .get(site.url() + "/c/" + codes.getFirst() + "?lang=en")
                            .text())
                    .contains("Many unknown codes", "This code is not confirmed.");
        }
    }

    void aTypedCityGivesItsAnswerOrItsQuestionInSight() {
        try (BrowserContext context = site.newContext(
                site.browser(),
                new Browser.NewContextOptions().setViewportSize(320, 640).setLocale("en"))) {
            Page page = context.newPage();
            Map.of(
                            "Hamburg",
                            "headline",
                            "广州",
                            "headline",
                            "Valencia",
                            "candidates",
                            "Qqqqqq",
                            "place-nothing",
                            "Germany",
                            "provinces")
                    .forEach((city, part) -> {
                        page.navigate(site.item("OPEN"));
                        page.getByTestId("locate").click();
                        page.getByTestId("city").fill(city);
                        page.getByTestId("city-go").click();
                        page.waitForURL(Pattern.compile("#top$|city=.*#place$|country=DE.*#place$"));
                        PlaywrightAssertions.assertThat(page.getByTestId(part)).isInViewport();
                    });
            page.navigate(site.item("REPEATED"));
            page.getByTestId("report-now").click();
            PlaywrightAssertions.assertThat(page.getByTestId("step-1")).isVisible();

            page.navigate(site.item("MATCH"));
            for (String step : List.of("compare-start", "compare-same", "compare-differs", "report-difference")) {
                page.getByTestId(step).click();
            }
            PlaywrightAssertions.assertThat(page.getByTestId("step-2")).containsText("does not look like the photo");
        }
    }

    void theBrowserIsToldOfThePictureBeforeItReadsThePage() throws IOException {
        assertThat(site.send(HttpRequest.newBuilder(URI.create(site.item("MATCH")))
                                .header("Accept", "text/html"))
                        .headers()
                        .allValues("Link"))
                .anyMatch(link -> link.matches("</media/.*-640\\.jpg>; rel=\"preload\"; as=\"image\""));
    }

    private String reportStolen(SealedLabel label) {
        try (Phone owner = new Phone(site, site.browser(), "ar")) {
            label.claim(owner, "sheet");
            owner.tap("yours.see", "stolen")
                    .sees("stolen.text")
                    .tap("stolen.go")
                    .sees("found");
        }
        return label.link();
    }

    void everyStateReadsWellInEachTranslation(SealedLabel toBeStolen) throws Exception {
        Map<String, String> states = states();
        states.put("STOLEN", reportStolen(toBeStolen));
        try (Onlookers onlookers = new Onlookers(site, site.browser())) {
            for (var each : states.entrySet()) {
                onlookers.seeTranslated(each.getKey(), each.getValue());
            }
            ReadModels.outOfReach(
                    site.started(), site.item("OPEN"), () -> onlookers.seeTranslated("UNAVAILABLE", site.item("OPEN")));
            System.out.println("translations: " + onlookers.summary());
        }
    }

    void thePageSaysNothingOfTheChainUntilItsProofIsOpened() {
        try (BrowserContext context = site.newContext(
                site.browser(),
                new Browser.NewContextOptions().setViewportSize(390, 660).setLocale("de"))) {
            Page page = context.newPage();
            page.navigate(site.item("OPEN"));
            Screenshots.ofWindow(page, "first-screen");
            assertThat(page.locator("body").innerText())
                    .contains("Noch nicht verkauft")
                    .doesNotContain("Kette", "Block", "Validator", "JSON", "Hash");
            page.getByTestId("check-open").click();
            assertThat(page.locator("#check-result[data-result]").getAttribute("data-result"))
                    .isEqualTo("ok");
        }
    }
}
