package com.jitrace.app.web.rest;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.ApiDescription;
import com.jitrace.app.web.testing.ApiDescription.Operation;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.Reply;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestPartner;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sends deep nesting, huge lists and huge texts to each operation of the OpenAPI description that takes a body. */
@Tag("deep-rest")
class OversizedBodiesIT {
    private static final int ERROR_BYTES_MAX = 200_000;
    private static final String NESTED = "{\"a\":" + "[".repeat(1_500) + "]".repeat(1_500) + "}";
    private static final List<Operation> WITH_BODY = ApiDescription.BUILT.operations().stream()
            .filter(operation -> !operation.bodies().isEmpty())
            .toList();

    private static final TestBrand BRAND = TestBrand.fresh("Oversized");
    private static final Batch BATCH = BRAND.released(BRAND.product("Oversized wine"), 2);
    private static final TestPartner PARTNER = BRAND.partner();
    private static final ApiClient OPERATOR =
            ApiClient.of(TestOrganisation.operator(TestApplication.running()).person(Role.OPERATOR));
    private static final Map<String, String> KNOWN = Map.ofEntries(
            Map.entry("gtin", BATCH.gtin()),
            Map.entry("serial", BATCH.code(0)),
            Map.entry("code", BATCH.code(0)),
            Map.entry("codes", BATCH.code(0)),
            Map.entry("product", BATCH.product()),
            Map.entry("ref", BATCH.ref()),
            Map.entry("party", PARTNER.party),
            Map.entry("to", PARTNER.party),
            Map.entry("region", TestPartner.REGION),
            Map.entry("acts", "sell"),
            Map.entry("language", "fr"),
            Map.entry("quantity", "1"),
            Map.entry("day", "2031-01-31"),
            Map.entry("due", "2031-01-31"));

    private final List<String> failures = new ArrayList<>();

    @Test
    void deepNestingIsRefusedByTheJsonReader() {
        List<Operation> bound =
                WITH_BODY.stream().filter(OversizedBodiesIT::bindsJson).toList();
        for (Operation operation : bound) {
            Reply reply = send(operation, ApiDescription.JSON, NESTED);
            if (reply.status() != 400 || !reply.text().contains("64 levels")) {
                failures.add(operation.call() + ": " + reply.status() + " " + reply.text());
            }
        }
        assertThat(bound).hasSizeGreaterThan(150);
        assertThat(failures).isEmpty();
    }

    @Test
    void aHugeListOrTextInAnyFieldGetsNoServerErrorAndNoLongError() {
        OversizedJson bodies = new OversizedJson(KNOWN);
        int sent = 0;
        for (Operation operation : WITH_BODY) {
            if (bindsJson(operation)) {
                for (Map.Entry<String, String> body :
                        bodies.of(jsonSchema(operation)).entrySet()) {
                    check(operation, body.getKey(), ApiDescription.JSON, body.getValue());
                    sent++;
                }
            }
        }
        assertThat(sent).isGreaterThan(500);
        assertThat(String.join("\n", failures)).isEmpty();
    }

    @Test
    void anOversizedFileGetsNoServerErrorAndNoLongError() {
        Map<String, String> files = Map.of(
                "nesting", NESTED,
                "list", "[" + "0,".repeat(20_000) + "0]",
                "text", "code,gtin,name\n" + "x".repeat(200_000) + ",1,1");
        for (Operation operation : WITH_BODY) {
            operation.bodies().keySet().stream()
                    .filter(type -> !type.equals(ApiDescription.JSON) || !bindsJson(operation))
                    .findFirst()
                    .ifPresent(type -> files.forEach((name, file) -> check(operation, name, type, file)));
        }
        assertThat(String.join("\n", failures)).isEmpty();
    }

    @Test
    void epcisRefusesTheSameWithItsOwnProblems() {
        for (String path : List.of("/epcis/capture", "/epcis/events", "/epcis/queries")) {
            for (String json : List.of(NESTED, "{\"a\":[" + "0,".repeat(60_000) + "0]}", "{\"a\":1e9999999999}")) {
                assertThat(BRAND.admin.post(path, json).status()).as(path).isIn(400, 413);
            }
        }
    }

    @Test
    void aParseFailureLeavesOneLineInTheLog() {
        List<LogRecord> lines = new CopyOnWriteArrayList<>();
        Logger log = Logger.getLogger("com.jitrace.app.web.security");
        Handler keeper = new Handler() {
            @Override
            public void publish(LogRecord line) {
                lines.add(line);
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        Level usual = log.getLevel();
        log.setLevel(Level.INFO);
        log.addHandler(keeper);
        try {
            assertThat(ApiClient.VISITOR.post("driver-waypoints", NESTED).problem(400))
                    .isEqualTo("BAD_REQUEST");
        } finally {
            log.removeHandler(keeper);
            log.setLevel(usual);
        }
        assertThat(lines).singleElement().satisfies(line -> {
            assertThat(line.getMessage()).contains("64 levels").hasLineCount(1);
            assertThat(line.getThrown()).isNull();
        });
    }

    @Test
    void manyUnknownPlacesGetAFewErrors() {
        Body partner = Body.of("name", "Far away")
                .and("preset", "SHOP")
                .and("places", Collections.nCopies(60_000, "Atlantis"));

        Reply refused = BRAND.admin.post("tiers", partner);

        assertThat(refused.faults()).containsExactly("tiers.place-bad");
        assertThat(refused.rows("errors").size()).isEqualTo(20);
    }

    @Test
    void aDryRunListsTheFirstFaultsAndCountsTheOthers() {
        Reply run = BRAND.admin
                .csv("imports?act=sell", "code,region" + "\nx,DE-HH".repeat(10_005))
                .expect(201);

        assertThat(run.rows("faults").size()).isEqualTo(10_000);
        assertThat(run.object().getInt("unlistedFaults")).isEqualTo(5);
        assertThat(BRAND.admin
                        .get("imports/" + run.object().getString("id") + "/bad-rows.csv")
                        .text())
                .hasLineCount(1 + 10_005);
    }

    private void check(Operation operation, String what, String type, String body) {
        try {
            Reply reply = send(operation, type, body);
            // a file's type is told from its content, so 415 is an answer of its reader
            boolean reached = !List.of(401, 403, 405, 413).contains(reply.status());
            boolean longError = reply.status() >= 400 && reply.bytes().length > ERROR_BYTES_MAX;
            if (reply.status() >= 500 || !reached || longError) {
                failures.add("%s, %s: %d with %d bytes"
                        .formatted(operation.call(), what, reply.status(), reply.bytes().length));
            }
        } catch (AssertionError undescribed) {
            failures.add(operation.call() + ", " + what + ": " + undescribed.getMessage());
        }
    }

    /** Whether the body is a request in JSON, and not a file that may be JSON. */
    private static boolean bindsJson(Operation operation) {
        return !jsonSchema(operation).isEmpty() && !jsonSchema(operation).containsKey("format");
    }

    private static JsonObject jsonSchema(Operation operation) {
        return operation.bodies().getOrDefault(ApiDescription.JSON, JsonValue.EMPTY_JSON_OBJECT);
    }

    private static Reply send(Operation operation, String type, String body) {
        String path = operation.path().substring(1);
        for (Map.Entry<String, String> known : KNOWN.entrySet()) {
            path = path.replace("{" + known.getKey() + "}", known.getValue());
        }
        return caller(operation.roles()).send(operation.verb(), path.replaceAll("\\{\\w+}", "1"), type, body);
    }

    private static ApiClient caller(List<String> roles) {
        if (roles.isEmpty()) {
            return ApiClient.VISITOR;
        } else if (roles.contains("BRAND_ADMIN")) {
            return BRAND.admin;
        } else if (roles.contains("DISTRIBUTOR")) {
            return PARTNER.distributor;
        }
        return roles.contains("SUPPLIER") ? PARTNER.supplier : OPERATOR;
    }
}
