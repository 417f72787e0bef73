package com.jitrace.acceptance.browser;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.acceptance.DemoSite;
import com.jitrace.acceptance.Running;
import com.jitrace.rules.ReferenceWork;
import com.microsoft.playwright.Browser;
import com.microsoft.playwright.Playwright;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The genealogy page of a delivery on the real product, with a million relations in its read model. */
@Tag("benchmark")
class TreePageIT {
    private static final int RELATIONS = 1_000_000;
    private static final int DELIVERY = 9_000;
    private static final int STOPS = 200;
    private static final int VISITS = 15;

    private static final String PAINT = "() => new Promise(done => new PerformanceObserver(list => list.getEntries()"
            + ".filter(one => one.name === 'first-contentful-paint').forEach(one => done(one.startTime)))"
            + ".observe({type: 'paint', buffered: true}))";
    /** Batch reference of the items that only fill the tables. */
    private static final String FILLER = "ZZZZA";

    private static DemoSite site;
    private static Playwright playwright;
    private static Browser browser;
    private static String parts;
    private static String finished;

    @BeforeAll
    static void start() throws Exception {
        site = DemoSite.open("tree", Map.of("JITRACE_JVM_OPTIONS", Running.MEASURED));
        playwright = Playwright.create();
        browser = ChromiumFinder.launch(playwright);
        OrganisationClient brand = new OrganisationClient(site, site.apiKey("brand-admin"));
        parts = ordered(brand, 0);
        String assemblies = ordered(brand, 1);
        finished = ordered(brand, 2);
        fill(
                brand.get("/api/v1/batches/" + parts)
                        .getAsJsonObject()
                        .get("product")
                        .getAsString(),
                assemblies);
    }

    @AfterAll
    static void stop() {
        playwright.close();
        site.close();
    }

    private static String ordered(OrganisationClient brand, int product) {
        String id = brand.get("/api/v1/products")
                .getAsJsonArray()
                .get(product)
                .getAsJsonObject()
                .get("id")
                .getAsString();
        String ref = brand.post("/api/v1/batches", "{\"product\":\"" + id + "\",\"count\":" + DELIVERY + "}")
                .get("batch")
                .getAsString();
        brand.settle();
        return ref;
    }

    /** Each part of the delivery is in an assembly, and each assembly in a finished item; all other rows only fill the table. */
    private static void fill(String product, String assemblies) throws SQLException {

        try (Connection connection = site.databaseWithProduct(product);
                Statement statement = connection.createStatement()) {

            statement.executeUpdate(related("10000000, '" + FILLER + "', 0, 0, '" + FILLER + "', 0"));
            for (long rows = 1; rows < RELATIONS; rows *= 2) {
                statement.executeUpdate(related("leaf_index + " + rows + ", part_ref, part_first + " + rows
                        + ", part_last + " + rows + ", parent_ref, parent_index + " + rows
                        + " FROM rm_part WHERE part_ref = '" + FILLER + "'"));
            }
            String from = " FROM rm_part WHERE part_ref = '" + FILLER + "' AND part_first < " + DELIVERY;
            statement.executeUpdate(related("30000000 + part_first, '" + parts + "', part_first, part_first, '"
                    + assemblies + "', part_first" + from));
            statement.executeUpdate(related("40000000 + part_first, '" + assemblies + "', part_first, part_first, '"
                    + finished + "', " + (DELIVERY - 1) + " - part_first" + from));
            statement.executeUpdate("DELETE FROM rm_run WHERE ref = '" + finished + "'");
            statement.executeUpdate("INSERT INTO rm_run (ref, first_index, last_index, status) SELECT '" + finished
                    + "', part_first, part_first, 'issued'" + from);
            statement.execute("ANALYZE TABLE rm_part, rm_run");
        }
    }

    /** @param rows the selected columns: leaf, part, its first and last, parent and its index */
    private static String related(String rows) {
        return "INSERT INTO rm_part (in_leaf, leaf_index, part_ref, part_first, part_last, parent_ref, parent_index)"
                + " SELECT 1, " + rows;
    }

    @Test
    void theFirstPageOfADeliverysWayIsPaintedInTime() throws IOException {
        try (Desk desk = Desk.signIn(site, browser, "brand-admin")) {
            painted(desk, "forward", parts, STOPS);
            desk.shown("tree-page");
            painted(desk, "back", finished + "/77", 3);
        }
    }

    private static void painted(Desk desk, String way, String of, int stops) {
        long[] millis = new long[VISITS];
        for (int visit = 0; visit < VISITS; visit++) {
            desk.page().navigate(site.url() + "/console/trace.xhtml?way=" + way + "&of=" + of);
            assertThat(desk.page().getByTestId("trace-row").count()).isEqualTo(stops);
            millis[visit] =
                    Math.round(Double.parseDouble(String.valueOf(desk.page().evaluate(PAINT))));
        }
        long first = millis[0];
        Arrays.sort(millis);
        System.out.println("genealogy: the page " + way + " of " + of + " among " + RELATIONS + " relations: " + stops
                + " stops, first paint the first time after " + first + " ms, median of " + VISITS + " visits "
                + millis[VISITS / 2] + ", slowest " + millis[VISITS - 1] + " ms");
        ReferenceWork.atMost("the first paint", (double) millis[VISITS / 2], 4.7);
    }
}
