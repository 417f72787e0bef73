package com.jitrace.app.web.epcis;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.exchange.epcis.format.Epc;
import com.jitrace.app.exchange.epcis.format.EpcisEvent;
import com.jitrace.app.exchange.epcis.format.ExtensionNamespaces;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.ApiClient;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Reply;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** Writes events, and calls /epcis as one client. */
record TestEpcis(ApiClient client) {
    static final TestApplication APPLICATION = TestApplication.running();
    private static final AtomicLong NUMBERS = new AtomicLong(700_000);

    static String epc(Batch batch, int index) {
        return Epc.HOST + "/01/" + batch.gtin() + "/21/" + batch.code(index);
    }

    static String newSscc() {
        return Epc.canonical("urn:epc:id:sscc:4012345.%010d".formatted(NUMBERS.incrementAndGet()));
    }

    private static JsonObjectBuilder event(String type, String action) {
        return JsonFactory.object()
                .add("type", type)
                .add("eventID", "urn:example:event:" + NUMBERS.incrementAndGet())
                .add("eventTime", APPLICATION.clock().instant().toString())
                .add("eventTimeZoneOffset", "+01:00")
                .add("action", action);
    }

    static JsonObjectBuilder step(String step, String... epcs) {
        return event("ObjectEvent", step.equals("commissioning") ? "ADD" : "OBSERVE")
                .add("bizStep", step)
                .add("epcList", JsonFactory.array(List.of(epcs)));
    }

    static JsonObjectBuilder aggregation(String action, String parent, String... children) {
        return event("AggregationEvent", action)
                .add("parentID", parent)
                .add("childEPCs", JsonFactory.array(List.of(children)));
    }

    static JsonObjectBuilder shipping(String to, String... epcs) {
        return step("shipping", epcs)
                .add(
                        "destinationList",
                        JsonFactory.array()
                                .add(JsonFactory.object()
                                        .add("type", "owning_party")
                                        .add("destination", to)));
    }

    static JsonObjectBuilder at(String place, JsonObjectBuilder event) {
        return event.add("readPoint", JsonFactory.object().add("id", place));
    }

    static String document(JsonObjectBuilder... events) {
        return document(Stream.of(events).map(JsonObjectBuilder::build).toList());
    }

    static String document(List<JsonObject> events) {
        return JsonFactory.object()
                .add(
                        "@context",
                        JsonFactory.array()
                                .add(ExtensionNamespaces.CONTEXT)
                                .add(JsonFactory.object().add("ex", "https://example.org/ns/")))
                .add("type", "EPCISDocument")
                .add("schemaVersion", "2.0")
                .add("creationDate", "2031-01-01T00:00:00Z")
                .add("epcisBody", JsonFactory.object().add("eventList", JsonFactory.array(events)))
                .build()
                .toString();
    }

    /** Event and code of each of a job's errors or warnings. */
    static List<String> faults(JsonObject job, String list) {
        return Reply.rows(job, list).stream()
                .map(one -> one.getInt("event") + " " + one.getString("code"))
                .toList();
    }

    static List<JsonObject> eventsOf(JsonObject results) {
        return new EpcisEvent(results).objects("epcisBody/queryResults/resultsBody/eventList");
    }

    /** Does the background work while a call waits for it. */
    static <T> T settling(CompletableFuture<T> call) {
        while (!call.isDone()) {
            APPLICATION.settle();
        }
        return call.join();
    }

    TestEpcis proceeding() {
        return new TestEpcis(client.with("GS1-Capture-Error-Behaviour", "proceed"));
    }

    Reply post(String document) {
        return client.post("/epcis/capture", document);
    }

    JsonObject ended(Reply accepted) {
        String location = accepted.expect(202).header("Location");
        APPLICATION.settleAndPublish();
        JsonObject job = client.read(location);
        assertThat(job.getBoolean("running")).as(job.toString()).isFalse();
        return job;
    }

    JsonObject captured(String document) {
        JsonObject job = ended(post(document));
        assertThat(job.getJsonArray("errors")).isEmpty();
        return job;
    }

    JsonObject captured(JsonObjectBuilder... events) {
        return captured(document(events));
    }

    List<String> errors(JsonObjectBuilder... events) {
        return faults(ended(post(document(events))), "errors");
    }

    /** Of all pages. */
    List<JsonObject> events(String query) {
        List<JsonObject> all = new ArrayList<>();
        for (String path = "/epcis/events?" + query.replace("|", "%7C"); !path.isEmpty(); ) {
            Reply page = client.get(path).expect(200);
            all.addAll(eventsOf(page.object()));
            path = page.header("Link").replaceAll("^<|>.*", "");
        }
        return all;
    }

    List<String> steps(String query) {
        return events(query).stream()
                .map(one -> one.getString("bizStep", one.getString("type")))
                .toList();
    }

    /** Lets the scheduled task run the waiting events that can go on. */
    static void retryWaiting() {
        APPLICATION.clock().move(Duration.ofSeconds(20));
        APPLICATION.upkeep();
        APPLICATION.settleAndPublish();
    }

    /** The job as it is now. */
    JsonObject current(JsonObject job) {
        return client.read("/epcis/capture/" + job.getString("captureID"));
    }

    static String counts(JsonObject job) {
        return "moved %d, waiting %d, stored %d"
                .formatted(job.getInt("moved"), job.getInt("waiting"), job.getInt("onlyStored"));
    }
}
