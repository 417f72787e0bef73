package com.jitrace.app.web.rest.route;

import com.jitrace.app.exchange.epcis.format.Epc;
import com.jitrace.app.exchange.epcis.format.EpcisEvent;
import com.jitrace.app.exchange.epcis.format.ExtensionNamespaces;
import com.jitrace.app.goods.unit.Sscc;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * One step of a story, which each door can tell in its own form.
 *
 * @param labels codes of the batch, or the SSCC of a case
 * @param other the lot, the case, the addressee, the pack's step, or ""
 * @param source the partner for which the brand records it, or ""
 */
public record StoryStep(
        Kind kind, Batch batch, List<String> labels, String other, Map<String, String> values, String source) {
    private static final String REGION = "DE-HH";

    StoryStep(Kind kind, Batch batch, List<String> labels, String other, Map<String, String> values) {
        this(kind, batch, labels, other, values, "");
    }

    /** In the order of an ordinary life. */
    public enum Kind {
        RELEASE("releases", "lot", "commissioning"),
        PACK("packings", "sscc", "packing"),
        SHIP("shipments", "to", "shipping"),
        RECEIVE("receipts", "", "receiving"),
        STEP("steps", "step", ""),
        SELL("sales", "", "retail_selling"),
        RETURN("returns", "", "receiving"),
        PARTNER_TRANSFER("partner-transfers", "to", "shipping"),
        PARTNER_RETURN("partner-returns", "", "receiving"),
        PARTNER_SALE("partner-sales", "", "retail_selling");

        static final List<Kind> OF_A_LIFE = List.of(RELEASE, PACK, SHIP, RECEIVE, STEP, SELL, RETURN);

        public final String resource;
        private final String field;
        private final String bizStep;

        Kind(String resource, String field, String bizStep) {
            this.resource = resource;
            this.field = field;
            this.bizStep = bizStep;
        }

        public String act() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    public Body command() {
        Body body = Body.of("codes", labels).in(REGION);
        body = other.isEmpty() ? body : body.and(kind.field, other);
        return values.isEmpty() ? body : body.and("attributes", withValues(Body.EMPTY, ""));
    }

    String table() {
        return table(TestRoute.APPLICATION.clock().instant());
    }

    public String table(Instant time) {
        Map<String, String> cells = new TreeMap<>(values);
        cells.put("region", REGION);
        cells.put("time", time.toString());
        if (!other.isEmpty()) {
            cells.put(kind == Kind.PACK ? "into" : kind.field, other);
        }
        return labels.stream()
                .map(label -> label + "," + String.join(",", cells.values()))
                .collect(Collectors.joining("\n", "code," + String.join(",", cells.keySet()) + "\n", "\n"));
    }

    Body event() {
        return event(TestRoute.APPLICATION.clock().instant());
    }

    public Body event(Instant time) {
        List<String> epcs = labels.stream()
                .map(label -> Epc.HOST + (Sscc.isMeant(label) ? "/00/" : "/01/" + batch.gtin() + "/21/") + label)
                .toList();
        Body event = withValues(Body.of("type", "ObjectEvent"), "jitrace:")
                .and("action", "OBSERVE")
                .and("eventTime", time.toString())
                .and("eventTimeZoneOffset", "+01:00")
                .and("bizStep", kind.bizStep)
                .and("readPoint", Body.of("id", EpcisEvent.REGION_URN + REGION))
                .and(kind == Kind.PACK ? "childEPCs" : "epcList", epcs);
        if (!source.isEmpty()) {
            event = event.and(
                    "sourceList",
                    List.of(Body.of("type", "owning_party").and("source", EpcisEvent.PARTY_URN + source)));
        }
        return switch (kind) {
            case RELEASE ->
                other.isEmpty()
                        ? event.and("action", "ADD")
                        : event.and("action", "ADD").and("ilmd", Body.of("cbvmda:lotNumber", other));
            case PACK ->
                event.and("type", "AggregationEvent").and("action", "ADD").and("parentID", Epc.HOST + "/00/" + other);
            case SHIP, PARTNER_TRANSFER ->
                event.and(
                        "destinationList",
                        List.of(Body.of("type", "owning_party").and("destination", EpcisEvent.PARTY_URN + other)));
            case STEP -> event.and("bizStep", "urn:jitrace:step:" + other);
            case RETURN -> event.and("disposition", "returned");
            case RECEIVE, SELL, PARTNER_RETURN, PARTNER_SALE -> event;
        };
    }

    public static Body document(Body... events) {
        return Body.of("@context", List.of(ExtensionNamespaces.CONTEXT, Body.of("jitrace", "urn:jitrace:epcis:")))
                .and("type", "EPCISDocument")
                .and("schemaVersion", "2.0")
                .and("creationDate", "2031-01-01T00:00:00Z")
                .and("epcisBody", Body.of("eventList", List.of(events)));
    }

    private Body withValues(Body body, String prefix) {
        Body all = body;
        for (Map.Entry<String, String> value : values.entrySet()) {
            all = all.and(prefix + value.getKey(), value.getValue());
        }
        return all;
    }
}
