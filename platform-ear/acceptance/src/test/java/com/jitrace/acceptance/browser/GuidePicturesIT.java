package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.Running;
import com.jitrace.acceptance.SharedSite;
import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Takes the pictures of the guides and the README from the running product; with {@code -Djitrace.screens=true} they replace those in docs. */
@Tag("guide-pictures")
class GuidePicturesIT {
    private static final Path GUIDES = Running.root().resolve("docs/guide");
    private static final int WIDTH = 1_100;
    private static final int HEIGHT = 760;

    /** From this width on the ranking is beside the map, and the whole map is in view. */
    private static final int MAP_WIDTH = 1_200;

    /** What a guide shows: the page of a role in the demo. */
    private record Shot(String picture, String role, String page) {}

    private static final List<Shot> SHOTS = List.of(
            new Shot("brand-overview", "brand-admin", "home"),
            new Shot("brand-products", "brand-admin", "products"),
            new Shot("brand-packs", "brand-admin", "packs"),
            new Shot("brand-codes", "brand-admin", "codes"),
            new Shot("brand-goods", "brand-admin", "goods"),
            new Shot("brand-recalls", "brand-admin", "recalls"),
            new Shot("distributor-deliveries", "distributor", "incoming"),
            new Shot("supplier-supplies", "supplier", "supplies"),
            new Shot("supplier-records", "supplier", "partrecords"),
            new Shot("clerk-gate", "brand-clerk", "receive"),
            new Shot("clerk-assembly", "brand-clerk", "assemble"),
            new Shot("operator-organisations", "operator", "organisations"));

    @RegisterExtension
    static final SharedSite site = new SharedSite();

    @Test
    void everyPictureOfTheGuidesIsTakenFromTheRunningProduct() throws IOException {
        Path folder = Boolean.getBoolean("jitrace.screens") ? GUIDES : Path.of("target/screenshots");
        Files.createDirectories(folder);
        for (Shot shot : SHOTS) {
            try (Desk desk = Desk.signIn(site, shot.role())) {
                Page page = desk.page();
                page.setViewportSize(WIDTH, HEIGHT);
                page.navigate(site.url() + "/console/" + shot.page() + ".xhtml");
                PageReadiness.await(page.locator("h1"));
                page.screenshot(new Page.ScreenshotOptions().setPath(folder.resolve(shot.picture() + ".png")));
            }
        }
        assertThat(cited())
                .containsExactlyElementsOf(
                        SHOTS.stream().map(Shot::picture).sorted().toList());
    }

    @Test
    void theReadmeShowsPageConsoleAndAppSideBySide() {
        Path folder = Boolean.getBoolean("jitrace.screens")
                ? GUIDES.resolveSibling("screens")
                : Path.of("target/screenshots");
        String url = site.url();
        try (Desk tour = Desk.stranger(() -> url, site.browser(), "/demo");
                Desk brand = Desk.signIn(site, "brand-admin");
                Phone phone = new Phone(site, site.browser(), "en").withoutLooking()) {
            phone.page().navigate(site.item("MATCH"));
            String verdict = image(phone.page());
            brand.page().setViewportSize(MAP_WIDTH, HEIGHT);
            PageReadiness.await(brand.open("flows").page());
            phone.open(tour.page().getByTestId("wine.own").locator("a").getAttribute("href"))
                    .tap("claim", "next");
            phone.tap("yours.see").read("certificate");

            Page sheet = tour.page().context().newPage();
            sheet.setContent("<main style='display:inline-flex;gap:20px;padding:20px;background:#d8dbe0'>" + verdict
                    + image(brand.page()) + image(phone.page()) + "</main>");
            sheet.locator("main").screenshot(new Locator.ScreenshotOptions().setPath(folder.resolve("overview.png")));
        }
    }

    private static String image(Page page) {
        return "<img style='border-radius:12px' src='data:image/png;base64,"
                + Base64.getEncoder().encodeToString(page.screenshot()) + "'>";
    }

    private static TreeSet<String> cited() throws IOException {
        try (Stream<Path> pages = Files.list(GUIDES)) {
            TreeSet<String> pictures = new TreeSet<>();
            for (Path page :
                    pages.filter(file -> file.toString().endsWith(".md")).toList()) {
                pictures.addAll(Files.readString(page)
                        .lines()
                        .filter(line -> line.startsWith("!["))
                        .map(line -> line.replaceAll(".*\\((.*)\\.png\\)", "$1"))
                        .collect(Collectors.toSet()));
            }
            return pictures;
        }
    }
}
