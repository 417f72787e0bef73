package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.Running;
import com.jitrace.acceptance.Screenshots;
import com.jitrace.acceptance.SharedSite;
import com.jitrace.rules.TestSize;
import com.microsoft.playwright.Page;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Every page and dialog of each role and of visitors, in both languages and themes, at 390 and 1280 pixels; {@code
 * target/screenshots/every-page.html} shows them all. The small size sees each of them once, as the other walks do not: Chinese, dark and narrow.
 * {@code -Dpages.wide=1} sees them in English, light and wide; so does the middle size, which loads all and examines a third.
 */
class EveryPageIT {
    private static final boolean ALL = TestSize.of("pages.all", 1, 0) == 1;
    private static final boolean WIDE = TestSize.of("pages.wide", 0, 1, 0) == 1;
    private static final List<Integer> WIDTHS = chosen(1280, 390);
    private static final Path SHOTS = Path.of("target/screenshots");
    private static final List<String> ROLES = List.of(
            "brand-admin",
            "brand-user",
            "distributor",
            "supplier",
            "brand-clerk",
            "operator",
            "auditor",
            "baijiu-salesperson");

    /** Links to pages that stand in no menu. */
    private static final String FURTHER = Stream.of(
                    "product",
                    "change-product",
                    "new-product",
                    "use-batch",
                    "to-print",
                    "to-unit-labels",
                    "to-import",
                    "to-progress",
                    "often-checked",
                    "bill-of",
                    "by-product",
                    "offer",
                    "report",
                    "report-case",
                    "claim",
                    "to-factors",
                    "to-mail",
                    "to-keys",
                    "to-orders",
                    "kind-tables-in-SFTP",
                    "to-findings",
                    "to-customer",
                    "add-field",
                    "add-rule",
                    "to-passport",
                    "to-leaving",
                    "quality-notice",
                    "to-partner",
                    "to-revoke",
                    "to-withdraw",
                    "feature",
                    "to-despatch",
                    "to-transport",
                    "to-webhook",
                    "add")
            .map(id -> "a[data-testid=" + id + "]")
            .collect(Collectors.joining(","));

    /** A button without a name, and a text that differs from a readable one only by its parent's background. */
    private static final String PLANTED_FAULTS = """
            <button></button>
            <div style="background: #fff"><p style="color: #000">On white</p></div>
            <div style="background: #333"><p style="color: #000">On grey</p></div>""";

    @RegisterExtension
    static final SharedSite site = new SharedSite();

    private final List<String> faults = new ArrayList<>();
    private final Set<String> seen = new HashSet<>();
    private final Set<String> reached = new HashSet<>();
    private final StringBuilder sheet =
            new StringBuilder("<!DOCTYPE html><meta charset=utf-8><style>img{height:320px;margin:4px}</style>");
    private int visits;
    private int views;

    @Tag("always")
    @Tag("deep-app")
    @Test
    void noPageHasAFindingOfAxeScrollsSidewaysOrLogsAnError() throws IOException {
        OpenedThings things = new OpenedThings(site);
        things.fillLists();
        for (String role : ROLES) {
            try (Desk desk = Desk.signIn(site, role)) {
                walk(role, desk.page(), things.addresses(role, desk));
            }
        }
        try (Desk desk = Desk.stranger(site, "/console/signin.xhtml")) {
            walk("visitor", desk.page(), things.addressesOfVisitors());
            desk.page().evaluate("html => document.body.insertAdjacentHTML('beforeend', html)", PLANTED_FAULTS);
            assertThat(Accessibility.violations(desk.page()))
                    .as("planted faults")
                    .anyMatch(one -> one.startsWith("button-name"))
                    .anyMatch(one -> one.startsWith("color-contrast") && one.contains("On grey"));
        }
        Files.writeString(Files.createDirectories(SHOTS).resolve("every-page.html"), sheet);
        System.out.println("every page: " + views + " views, " + faults.size() + " faults");
        assertThat(faults).isEmpty();
        assertThat(reached)
                .as("pages that were looked at")
                .contains(Objects.requireNonNull(Running.root()
                        .resolve("tenant-web/web/src/main/webapp/console")
                        .toFile()
                        .list()));
    }

    @Test
    void theStartPageTakesALinkAndEachVerdictIsAccessibleOnAWideScreen() {
        try (Desk visitor = Desk.stranger(site, "/")) {
            Page page = visitor.shown("public-start").page();
            assertThat(page.getByTestId("about")).containsText("JiTrace");
            visitor.fill("code", site.item("SOLD")).click("check");
            assertThat(page.getByTestId("verdict")).hasAttribute("data-state", "SOLD");
            visitor.shown("public-wide-SOLD");
            for (String state :
                    List.of("NOT_RELEASED", "OPEN", "MATCH", "MISMATCH", "RECALLED", "UNKNOWN", "MISTYPED")) {
                page.navigate(site.item(state));
                assertThat(page.getByTestId("verdict")).hasAttribute("data-state", state);
                visitor.shown("public-wide-" + state);
            }
        }
    }

    @Test
    void theChosenLanguageStaysOnTheNextPage() {
        try (Desk desk = Desk.signIn(site, "brand-admin")) {
            assertThat(desk.click("language").page().locator("h1")).hasText("概览");
            assertThat(desk.open("products").page().locator("h1")).hasText("产品");
        }
    }

    @Tag("deep-app")
    @Test
    void theStoriesOfTheTourWorkAsWritten() {
        new DemoTourWalk(site).walk();
    }

    @Test
    void aPageWithAnotherBrandsIdIsThePageWithAnUnknownOne() throws IOException {
        new PageAddressesWalk(site).askForAnotherBrandsIds();
    }

    @Test
    void aMangledAddressGivesAnEmptyPageAndItsTextStaysText() throws IOException {
        new PageAddressesWalk(site).askWithMangledParameters();
    }

    @Test
    void aRoleGetsOnlyItsPages() throws IOException {
        new PageAddressesWalk(site).askForPagesOfOtherRoles();
    }

    @Test
    void aSalespersonReadsNoOtherDealerOnAnyPage() throws IOException {
        new PageAddressesWalk(site).askAsSalesperson();
    }

    private void walk(String role, Page page, List<String> outsideTheMenu) {
        page.onConsoleMessage(message -> {
            if (message.type().equals("error")) {
                faults.add(role + " " + message.location() + ": " + message.text());
            }
        });
        page.setViewportSize(WIDTHS.getFirst(), 800);
        Deque<String> open = new ArrayDeque<>(outsideTheMenu);
        attributes(page, "[data-pages]", "data-pages")
                .flatMap(pages -> Stream.of(pages.split(" ")))
                .forEach(name -> open.add("/console/" + name + ".xhtml"));

        while (!open.isEmpty()) {
            String address = open.remove();
            String kind =
                    address.replaceAll("/console/|\\.xhtml|=[^&]*|#.*", "").replaceAll("[?&]", "-");
            if (seen.add((ALL || List.of("home", "quality").contains(kind) ? role : "") + kind)) {
                visit(role, page, address, kind);
                reached.add(URI.create(page.url()).getPath().replace("/console/", ""));
                attributes(page, FURTHER, "href").forEach(open::add);
            }
        }
    }

    private void visit(String role, Page page, String address, String kind) {
        boolean examined = TestSize.isChosen(3, visits++);
        for (String language : chosen("en", "zh-CN")) {
            for (String theme : chosen("light", "dark")) {
                String query = (address.contains("?") ? "&" : "?") + "lang=" + language + "&theme=" + theme;
                // the secret of a link stays last
                assertThat(page.navigate(site.url() + address.replaceFirst("(?=#)|$", query))
                                .status())
                        .as(role + " " + address)
                        .isEqualTo(200);
                assertThat(page.locator("html")).hasAttribute("data-theme", theme);
                if (examined) {
                    lookWithDialogs(page, String.join("-", role, kind, language, theme));
                }
            }
        }
        if (examined) {
            faults.addAll(ListWalk.exportFaults(page));
        }
    }

    private static <T> List<T> chosen(T wide, T narrow) {
        return ALL ? List.of(wide, narrow) : List.of(WIDE ? wide : narrow);
    }

    private static Stream<String> attributes(Page page, String selector, String name) {
        return ((List<?>) page.locator(selector)
                        .evaluateAll("(all, name) => all.map(one => one.getAttribute(name))", name))
                .stream().map(String::valueOf);
    }

    /** A dialog is the same for every role, so it is looked at once. */
    private void lookWithDialogs(Page page, String name) {
        look(page, name);
        page.keyboard().press("Escape");
        for (String dialog : attributes(page, "[data-opens]", "data-opens").toList()) {
            if (seen.add(URI.create(page.url()).getPath() + dialog + page.url().replaceFirst(".*lang=", ""))) {
                page.locator("[data-opens=" + dialog + "]").click();
                look(page, name + "-" + dialog);
                page.keyboard().press("Escape");
            }
        }
    }

    private void look(Page page, String name) {
        for (int width : WIDTHS) {
            String view = name + "-" + width;
            page.setViewportSize(width, 800);
            Accessibility.violations(page).forEach(violation -> faults.add(view + ": " + violation));
            if (Boolean.TRUE.equals(
                    page.evaluate("[...document.querySelectorAll('html, dialog[open], .ui-datatable-tablewrapper')]"
                            + ".some(box => box.scrollWidth > box.clientWidth)"))) {
                faults.add(view + " scrolls sideways");
            }
            Screenshots.ofWindow(page, "pages/" + view);
            sheet.append("<img src='pages/%s.png' title='%s'>".formatted(view, view));
            views++;
        }
    }
}
