package com.jitrace.app.exchange.epcis.format;

import jakarta.json.JsonObject;
import java.time.Instant;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Writes kept events as a document of version 2.0. Each gets its record time, and its id if it came without one.
 *
 * @param links whether EPC URNs become Digital Links
 */
public record EpcisDocumentWriter(EpcisSyntax syntax, boolean links, long now) {
    /** @param recordTime milliseconds since 1970 */
    public record Dated(ValidatedEpcisEvent kept, long recordTime) {}

    private static final Pattern RECORD_TIME = Pattern.compile("</eventTime>(\\s*<recordTime[^<]*</recordTime>)?");
    /** Only an event of version 1.2 has these wrappers. */
    private static final Pattern WRAPPER = Pattern.compile("<(extension|baseExtension)[ >]");

    public String document(List<Dated> events) {
        return syntax == EpcisSyntax.JSON
                ? json("EPCISDocument", jsonList(events))
                : xml("EPCISDocument", "epcis", xmlList(events));
    }

    /** @param subscription its id, or "" */
    public String results(String query, String subscription, List<Dated> events) {
        if (syntax == EpcisSyntax.XML) {
            return xml(
                    "EPCISQueryDocument",
                    "epcis-query",
                    "<epcis:QueryResults><queryName>" + EpcisXmlWriter.escaped(query) + "</queryName><resultsBody>"
                            + xmlList(events) + "</resultsBody></epcis:QueryResults>");
        }
        return json(
                "EPCISQueryDocument",
                "{\"queryResults\":{\"queryName\":" + JsonTreeEditor.PROVIDER.createValue(query)
                        + (subscription.isEmpty()
                                ? ""
                                : ",\"subscriptionID\":" + JsonTreeEditor.PROVIDER.createValue(subscription))
                        + ",\"resultsBody\":" + jsonList(events) + "}}");
    }

    private String json(String type, String body) {
        return "{\"@context\":[\"%s\"],\"type\":\"%s\",\"schemaVersion\":\"2.0\",\"creationDate\":\"%s\",\"epcisBody\":%s}"
                .formatted(ExtensionNamespaces.CONTEXT, type, Instant.ofEpochMilli(now), body);
    }

    private String xml(String root, String namespace, String body) {
        return """
                <?xml version="1.0" encoding="UTF-8"?>
                <epcis:%s xmlns:epcis="urn:epcglobal:%s:xsd:2" schemaVersion="2.0" creationDate="%s">
                <EPCISBody>%s</EPCISBody></epcis:%s>
                """.formatted(root, namespace, Instant.ofEpochMilli(now), body, root);
    }

    private String jsonList(List<Dated> events) {
        return events.stream()
                .map(one -> asJson(one).toString())
                .collect(Collectors.joining(",", "{\"eventList\":[", "]}"));
    }

    private String xmlList(List<Dated> events) {
        return events.stream().map(this::asXml).collect(Collectors.joining("\n", "<EventList>", "</EventList>"));
    }

    public JsonObject asJson(Dated event) {
        JsonObject json = JsonTreeEditor.PROVIDER
                .createObjectBuilder(event.kept().event().json())
                .add("eventID", event.kept().id())
                .add("recordTime", Instant.ofEpochMilli(event.recordTime()).toString())
                .build();
        return links ? JsonTreeEditor.withLinks(json).asJsonObject() : json;
    }

    private String asXml(Dated event) {
        String text = event.kept().text();
        if (links || !text.startsWith("<") || WRAPPER.matcher(text).find()) {
            return EpcisXmlWriter.convert(new EpcisEvent(asJson(event)));
        }
        String dated = RECORD_TIME
                .matcher(text)
                .replaceFirst("</eventTime><recordTime>" + Instant.ofEpochMilli(event.recordTime()) + "</recordTime>");
        return text.contains("</eventID>")
                ? dated
                : dated.replaceFirst(
                        "</eventTimeZoneOffset>", "$0<eventID>" + event.kept().id() + "</eventID>");
    }
}
