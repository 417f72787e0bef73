package com.jitrace.acceptance.browser;

import static com.microsoft.playwright.assertions.PlaywrightAssertions.assertThat;
import static org.assertj.core.api.Assertions.assertThat;

import com.microsoft.playwright.Locator;
import com.microsoft.playwright.Page;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Works with the console's list, on sixty translations of a brand. */
record ListWalk(BrandOffice office) {
    private static final String EXPORT_FAULTS = """
            Promise.all([...document.querySelectorAll('.list-foot a[href$=".csv"]')].map(async link => {
              const file = await (await fetch(link.href)).text();
              const rows = file.replace(/"[^"]*"/g, '').split('\\r\\n').length - 2;
              // a log may have grown since the page was made
              return rows >= link.closest('.list').dataset.total ? [] : [`${link.href} has ${rows} rows`];
            })).then(faults => faults.flat())""";

    /** Exports each list of the open page. */
    static List<String> exportFaults(Page page) {
        return ((List<?>) page.evaluate(EXPORT_FAULTS))
                .stream().map(String::valueOf).toList();
    }

    void walk() {
        String translations = IntStream.rangeClosed(1, 60)
                .mapToObj(number -> "Tasting %02d,fr,=%d+1\n".formatted(number, number))
                .collect(Collectors.joining("", "original,language,translation\n", ""));
        assertThat(office.program
                        .call("POST", "/api/v1/translations/imports", "text/csv", translations)
                        .statusCode())
                .isEqualTo(200);
        Desk desk = office.brandAt("brand");
        arrange(desk);
        String file = desk.download("phrases.csv");
        assertThat(file.lines()).hasSize(61).element(1).isEqualTo("Tasting 60,'=60+1");
        removeThePage(desk);
        exportAsJob(desk, file.lines().limit(51).toList());
    }

    private static void arrange(Desk desk) {
        Page page = desk.page();
        DeskSteps.tabTo(page, "filter-q").type("tasting");
        assertThat(page.getByTestId("phrases.csv")).hasAttribute("href", Pattern.compile("q=tasting"));
        Locator header = page.locator("th.sorts-original");
        for (String order : List.of("ascending", "descending")) {
            DeskSteps.tabTo(header).press("Enter");
            assertThat(header).hasAttribute("aria-sort", order);
            assertThat(header).isFocused();
        }
        DeskSteps.tabTo(page.locator(".ui-paginator-next")).press("Enter");
        assertThat(page.getByTestId("page-of")).hasText("51–60 of 60");
        DeskSteps.tabTo(page, "columns-phrases").press("Enter");
        DeskSteps.tabTo(page.locator("#phrases-shows-language")).press("Enter");
        assertThat(page.locator("th.sorts-language")).hasCount(0);
        assertThat(page.url()).endsWith("?q=tasting&sort=-original&page=2&columns=language");
        page.evaluate("scrollTo(0, 0)"); // axe counts a link that is half below the top bar as too small
        desk.shown("console-list").page().keyboard().press("Escape");
    }

    private static void removeThePage(Desk desk) {
        Page page = desk.page();
        page.getByTestId("tick-page").press("Space");
        assertThat(desk.download("ticked-csv").lines()).hasSize(11).endsWith("Tasting 01,'=1+1");
        page.getByTestId("bulk-remove").press("Enter");
        desk.isTold("10 rows: ");
        assertThat(page.getByTestId("page-of")).hasText("1–50 of 50");
    }

    /** Sends the form that a list of thousands offers; {@link LargeBrandIT} has such a list. */
    private void exportAsJob(Desk desk, List<String> lines) {
        Page page = desk.page();
        page.getByTestId("page-of")
                .evaluate(
                        "count => count.insertAdjacentHTML('afterend', '<button id=job form=list-export name=export value=phrases.csv>Job</button>')");
        desk.click(page.locator("#job")).isTold("The export of 50 rows has started");
        page.mouse().move(0, 0);
        Locator result = page.getByTestId("job-result").first();
        assertThat(result).containsText("brand-phrases.csv", BrandOffice.SOON);
        assertThat(desk.download("job-result").lines()).containsExactlyElementsOf(lines);
        assertThat(new Caller(office.site.url(), office.site.apiKey("brand-admin-2"))
                        .get(result.getAttribute("href"))
                        .statusCode())
                .as("a colleague")
                .isEqualTo(404);
    }
}
