package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;

import com.jitrace.acceptance.FreshBrand;
import com.jitrace.acceptance.Screenshots;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.BrowserContext;
import com.microsoft.playwright.Page;
import com.microsoft.playwright.assertions.LocatorAssertions;
import com.microsoft.playwright.options.Geolocation;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.assertj.core.api.Assertions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A Chinese consumer compares a bottle of the Shantou dealer with the phone's position, in a browser that calls itself WeChat. */
@Tag("deep-app")
class PositionComparisonIT {
    private static final String WECHAT =
            "Mozilla/5.0 (Linux; Android 14; V2309A; wv) AppleWebKit/537.36 (KHTML, like Gecko) Version/4.0 Chrome/116.0.0.0"
                    + " Mobile Safari/537.36 XWEB/1160117 MicroMessenger/8.0.49.2600 WeChat/arm64 NetType/WIFI Language/zh_CN";
    private static final Geolocation SHENZHEN = new Geolocation(22.5430961, 114.0578653);
    static final Geolocation SHANTOU = new Geolocation(23.3540912, 116.6819723);
    private static final Geolocation HAMBURG = new Geolocation(53.5510917, 9.9936826);

    /** Also finds Shenzhen's position if it is rounded to one decimal. */
    private static final Pattern COORDINATE = Pattern.compile("(?<![0-9.])(22\\.5|114\\.[01])|225430|1140578");

    static final String SILENT = "navigator.geolocation.getCurrentPosition = found => (window.answerLate = found);";
    private static final int PAGE_BYTES_MAX = 14 * 1024;
    private static final double SHOWN_WITHIN_MILLIS = 60_000;

    @RegisterExtension
    static final FreshBrand site = new FreshBrand();

    private static ShantouBottles bottles;

    @BeforeAll
    static void shipToShantou() throws IOException {
        bottles = ShantouBottles.ship(site);
    }

    static Browser.NewContextOptions weChat() {
        return new Browser.NewContextOptions()
                .setViewportSize(390, 750)
                .setDeviceScaleFactor(2)
                .setHasTouch(true)
                .setLocale("zh-CN")
                .setUserAgent(WECHAT);
    }

    private static BrowserContext at(Geolocation position) {
        return site.newContext(
                site.browser(), weChat().setGeolocation(position).setPermissions(List.of("geolocation")));
    }

    private static Page open(BrowserContext context, String link) {
        Page page = context.newPage();
        page.navigate(link);
        return page;
    }

    static void says(Page page, String part, String words) {
        assertThat(page.getByTestId(part))
                .containsText(words, new LocatorAssertions.ContainsTextOptions().setTimeout(SHOWN_WITHIN_MILLIS));
    }

    @Test
    void oneTapGivesTheSentenceAndNoCoordinateLeavesThePhone() throws IOException {
        List<String> sent = new ArrayList<>();
        try (BrowserContext context = at(SHENZHEN)) {
            context.onRequest(request -> sent.add(
                    request.method() + " " + request.url() + " " + request.allHeaders() + " " + request.postData()));
            Page page = open(context, bottles.next().link());
            assertThat(page.getByTestId("locate")).isInViewport();
            int first = weigh(page);
            Screenshots.ofWindow(page, "position-1-first-screen");

            page.getByTestId("locate").tap();
            says(page, "chosen", "您在深圳市，距汕头市约290公里。");
            assertThat(page.getByTestId("chosen")).isInViewport();
            says(page, "row-place", "发往汕头市。");
            assertThat(page.getByTestId("verdict")).hasAttribute("data-colour", "blue");
            assertThat(page.locator("body")).not().containsText(bottles.dealer());
            int compared = weigh(page);
            Screenshots.ofWindow(page, "position-2-compared");

            page.getByTestId("map").scrollIntoViewIfNeeded();
            says(page, "legend", "最后一次GPS记录：广东省揭阳市");
            Screenshots.ofWindow(page, "position-4-map");

            page.getByTestId("check-open").tap();
            says(page, "check", "泸州市");
            Assertions.assertThat(page.locator("#check-result[data-result]").getAttribute("data-result"))
                    .isEqualTo("ok");

            page.getByTestId("report-shop").tap();
            assertThat(page.getByTestId("city")).hasValue("深圳市");
            System.out.println(
                    "position: pages of " + List.of(first, compared) + " bytes gzipped, limit " + PAGE_BYTES_MAX);
        }
        Assertions.assertThat(sent)
                .anyMatch(request -> request.contains("/static/towns.txt?country=CN"))
                .anyMatch(request -> request.contains("near=CN-4403") && request.contains("MicroMessenger"))
                .noneMatch(COORDINATE.asPredicate());
        Search files = Search.in(site.started().home(), "泸州市", "22.5430", "114.0578");
        Assertions.assertThat(files.found("泸州市"))
                .as("the search finds what is there")
                .isPositive();
        Assertions.assertThat(files.found("22.5430") + files.found("114.0578")).isZero();
        System.out.println("position: no coordinate in " + sent.size() + " requests nor in " + files.files()
                + " files (databases, chain, logs)");
    }

    /** The styles are part of the HTML. */
    static int weigh(Page page) {
        int bytes = Visitor.gzipped(page.request().get(page.url()).text());
        Assertions.assertThat(bytes).as(page.url()).isLessThanOrEqualTo(PAGE_BYTES_MAX);
        Assertions.assertThat(Accessibility.violations(page)).as(page.url()).isEmpty();
        return bytes;
    }

    @Test
    void theDealersCityFitsAndCitiesAbroadAreTheRightOnes() {
        try (BrowserContext context = at(SHANTOU)) {
            Page page = open(context, bottles.next().link());
            page.getByTestId("locate").tap();
            says(page, "chosen", "您在汕头市。");
            assertThat(page.getByTestId("verdict")).hasAttribute("data-state", "MATCH");

            context.setGeolocation(HAMBURG);
            page.navigate(bottles.next().link());
            page.getByTestId("locate").tap();
            says(page, "chosen", "您在汉堡");
            assertThat(page.getByTestId("verdict")).hasAttribute("data-state", "MISMATCH");

            // each shares its cell of the regions' map with a neighbour
            Map.of(new Geolocation(1.2903, 103.8520), "near=SG", new Geolocation(40.7580, -73.9855), "near=US-NY")
                    .forEach((position, sent) -> {
                        context.setGeolocation(position);
                        page.navigate(page.url().replaceFirst("[?].*", ""));
                        page.getByTestId("locate").tap();
                        page.waitForURL(Pattern.compile("near="));
                        Assertions.assertThat(page.url()).contains(sent);
                    });
        }
    }

    @Test
    void withoutAScriptTheVerdictIsThereAndTheButtonLeadsToTheList() {
        try (BrowserContext context = site.newContext(site.browser(), weChat().setJavaScriptEnabled(false))) {
            Page page = open(context, bottles.next().link());
            says(page, "headline", "签发");
            page.getByTestId("locate").tap();
            chooseShenzhen(page);

            page.getByTestId("choose-city").tap();
            page.getByTestId("city").fill("广东省汕头市潮南区");
            page.getByTestId("city-go").tap();
            says(page, "chosen", "您选择了潮南区");
            assertThat(page.getByTestId("verdict")).hasAttribute("data-state", "MATCH");
        }
    }

    @Test
    void aRefusalGivesTheList() {
        try (BrowserContext context = site.newContext(site.browser(), weChat().setPermissions(List.of()))) {
            Page page = open(context, bottles.next().link());
            page.getByTestId("locate").tap();
            assertThat(page.getByTestId("unlocated")).isInViewport();
            Screenshots.ofWindow(page, "position-3-provinces");
            chooseShenzhen(page);
        }
    }

    private static void chooseShenzhen(Page page) {
        page.getByTestId("provinces").getByText("广东").tap();
        assertThat(page.getByTestId("cities")).isInViewport();
        Screenshots.ofWindow(page, "position-3-cities");
        page.getByTestId("cities").getByText("深圳市").tap();
        says(page, "chosen", "您选择了深圳市，距汕头市约290公里。");
    }

    @Test
    void silenceGivesTheListAfterEightSecondsAndALatePositionStillCounts() {
        try (BrowserContext context = site.newContext(site.browser(), weChat())) {
            context.addInitScript(SILENT);
            context.clock().install();
            Page page = open(context, bottles.next().link());
            context.clock().pauseAt(((Number) page.evaluate("Date.now()")).longValue() + (long) SHOWN_WITHIN_MILLIS);
            page.getByTestId("locate").tap();
            context.clock().runFor(7_900);
            says(page, "locate", "正在确定");
            assertThat(page.getByTestId("unlocated")).isHidden();
            context.clock().runFor(100);
            context.clock().resume();
            assertThat(page.getByTestId("unlocated")).isInViewport();
            assertThat(page.getByTestId("provinces")).isVisible();

            page.evaluate("answerLate({coords: {latitude: 23.354, longitude: 116.682}})");
            says(page, "chosen", "您在汕头市");
        }
    }

    @Test
    void aRegistrationNamesItsCityInChineseAndIsComparedWithIt() {
        SealedLabel bottle = bottles.next();
        try (Phone buyer = new Phone(site, site.browser(), "zh-CN")) {
            buyer.page().context().grantPermissions(List.of("geolocation"));
            buyer.page().context().setGeolocation(SHANTOU);
            buyer.open("/m/#claim/" + bottle.code())
                    .type("inner", bottle.hidden())
                    .tap("claim.go", "place.list");
            buyer.page().getByTestId("province").selectOption("CN-HA");
            assertThat(buyer.tap("next").page().locator("main")).containsText("郑州市");
            assertThat(buyer.tap("place.locate").page().locator("main")).containsText("广东省汕头市");
            Screenshots.ofPage(buyer.page(), "position-5-registering");
            buyer.tap("next");
            buyer.sees("yours");
        }
        try (BrowserContext context = at(SHENZHEN)) {
            Page page = open(context, bottle.link());
            assertThat(page.getByTestId("since-sale")).containsText(Pattern.compile("已于.*日在汕头市售出。"));
            page.getByTestId("locate").tap();
            says(page, "row-place", "售出地为汕头市。您在深圳市，距汕头市约290公里。");
            Screenshots.ofWindow(page, "position-6-sold");
            page.getByTestId("check-open").tap();
            Assertions.assertThat(page.locator("#check-result[data-result]").getAttribute("data-result"))
                    .isEqualTo("ok");
        }
    }
}
