package com.jitrace.app.web.rest.lives;

import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.leaving.DataExportService;
import com.jitrace.app.supply.recall.RecallAnswerService;
import com.jitrace.app.supply.recall.RecallImpact;
import com.jitrace.app.supply.recall.RecallService;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestTill;
import com.jitrace.chain.proof.ExportedSiteVerifier;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/** What the product shows of all stories of a company at once. Each list is read when it is first needed. */
final class CompanyLists {
    private static final TestApplication APPLICATION = TestApplication.running();

    private static final class Once<T> {
        private final Supplier<T> reader;
        private @Nullable T value;

        Once(Supplier<T> reader) {
            this.reader = reader;
        }

        T get() {
            if (value == null) {
                value = reader.get();
            }
            return value;
        }
    }

    private final Company company;
    private final ApiClient admin;
    private final Once<Map<String, List<String>>> stock = new Once<>(this::readStock);
    private final Once<List<JsonObject>> lots = new Once<>(this::readLots);
    private final Once<List<RecallService.Published>> recalls = new Once<>(this::readRecalls);
    private final Once<TestTill> till = new Once<>(this::readTill);
    private final Once<Map<String, List<String>>> events = new Once<>(this::readEvents);
    private final Once<Map<String, JsonObject>> site = new Once<>(this::exportSite);

    CompanyLists(Company company) {
        this.company = company;
        this.admin = company.brand.admin;
    }

    /** The lists in which the parties find an item like 7F3KQ/12, such as "SHOP incoming". */
    List<String> stockRows(String item) {
        return stock.get().getOrDefault(item, List.of()).stream().sorted().toList();
    }

    private Map<String, List<String>> readStock() {
        Map<String, List<String>> rows = new HashMap<>();
        for (Party party : List.of(Party.BRAND, Party.WHOLESALER, Party.SHOP)) {
            for (Reply page : Company.pages(company.client(party), "stock").toList()) {
                for (String list : List.of("stock", "incoming", "underWay")) {
                    page.rows(list)
                            .forEach(row -> IntStream.rangeClosed(row.getInt("first"), row.getInt("last"))
                                    .forEach(index ->
                                            add(rows, row.getString("batch") + "/" + index, party + " " + list)));
                }
            }
        }
        return rows;
    }

    Optional<JsonObject> lot(String product, String label) {
        return lots.get().stream()
                .filter(lot -> lot.getString("product").equals(product)
                        && lot.getString("lot").equals(label))
                .findFirst();
    }

    private List<JsonObject> readLots() {
        return Company.pages(admin, "lots")
                .flatMap(page -> page.rows().stream())
                .toList();
    }

    /** What the pages of the recalls in force with this reason account for. One request can make several recalls. */
    List<RecallImpact> recallPages(String reason) {
        return recalls.get().stream()
                .filter(recall -> recall.notice().orElseThrow().reason().equals(reason))
                .flatMap(recall ->
                        company
                                .as(
                                        Party.BRAND,
                                        () -> APPLICATION
                                                .the(RecallAnswerService.class)
                                                .progress(recall.id()))
                                .stream())
                .map(page -> page.effect())
                .toList();
    }

    private List<RecallService.Published> readRecalls() {
        return company.as(Party.BRAND, APPLICATION.the(RecallService.class)::published);
    }

    boolean tillStops(String code) {
        return till.get().stops(code);
    }

    private TestTill readTill() {
        return TestTill.of(company.client(Party.SHOP), company.brand.party);
    }

    /** The commissionings, sales and returns that the brand's query finds for an item. */
    List<String> events(String epc) {
        return events.get().getOrDefault(epc, List.of()).stream().sorted().toList();
    }

    private Map<String, List<String>> readEvents() {
        // the first query starts the conversion of the records
        admin.get("/epcis/events?perPage=1");
        APPLICATION.settleAndPublish();
        Map<String, List<String>> found = new HashMap<>();
        for (String query :
                List.of("EQ_bizStep=commissioning", "EQ_bizStep=retail_selling", "EQ_disposition=returned")) {
            Company.pages(admin, "/epcis/events?perPage=1000&" + query)
                    .flatMap(page -> Reply.rows(
                            page.object()
                                    .getValue("/epcisBody/queryResults/resultsBody")
                                    .asJsonObject(),
                            "eventList")
                            .stream())
                    .filter(event -> !event.containsKey("errorDeclaration"))
                    .flatMap(event -> event.getJsonArray("epcList").getValuesAs(JsonString::getString).stream())
                    .forEach(epc -> add(found, epc, query.substring(query.indexOf('=') + 1)));
        }
        return found;
    }

    /** What the site in the organisation's export answers for a code. */
    String exported(String code) {
        JsonObject record = Objects.requireNonNull(site.get().get("site" + ExportedSiteVerifier.path(code)), code);
        return Audit.answer(record.getJsonObject("answer").getString("state"), record.containsKey("warning"));
    }

    private Map<String, JsonObject> exportSite() {
        DataExportService exports = APPLICATION.the(DataExportService.class);
        company.as(Party.BRAND, exports::askWithSite);
        company.brand.approve(
                company.brand.secondAdmin.list("approvals").getFirst().getString("id"));
        Map<String, JsonObject> records = new HashMap<>();
        try (ZipFile zip = new ZipFile(
                company.as(Party.BRAND, exports::fetch).orElseThrow().file().toFile())) {
            for (ZipEntry file : Collections.list(zip.entries())) {
                if (file.getName().startsWith("site/records/")) {
                    byte[] bytes = zip.getInputStream(file).readAllBytes();
                    records.put(file.getName(), JsonFactory.read(new String(bytes, StandardCharsets.UTF_8)));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return records;
    }

    private static void add(Map<String, List<String>> lists, String key, String value) {
        lists.computeIfAbsent(key, first -> new ArrayList<>()).add(value);
    }
}
