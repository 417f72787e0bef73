package com.jitrace.app.exchange.epcis.format;

import com.jitrace.app.json.JsonFactory;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.xml.XMLConstants;
import javax.xml.namespace.QName;

/** Writes an event of the JSON form as XML of version 2.0. */
final class EpcisXmlWriter {
    private static final String HEAD =
            "eventTime recordTime eventTimeZoneOffset eventID errorDeclaration certificationInfo ";
    private static final String STEP = " bizStep disposition readPoint bizLocation ";
    private static final String TAIL = " sourceList destinationList sensorElementList persistentDisposition ilmd";
    /** The order of elements that GS1's XML schema demands. */
    private static final Map<String, String> ORDER = Map.ofEntries(
            Map.entry("ObjectEvent", HEAD + "epcList action" + STEP + "bizTransactionList quantityList" + TAIL),
            Map.entry(
                    "AggregationEvent",
                    HEAD + "parentID childEPCs action" + STEP + "bizTransactionList childQuantityList" + TAIL),
            Map.entry(
                    "AssociationEvent",
                    HEAD + "parentID childEPCs childQuantityList action" + STEP + "bizTransactionList" + TAIL),
            Map.entry(
                    "TransactionEvent",
                    HEAD + "bizTransactionList parentID epcList action" + STEP + "quantityList" + TAIL),
            Map.entry(
                    "TransformationEvent",
                    HEAD + "inputEPCList inputQuantityList outputEPCList outputQuantityList transformationID" + STEP
                            + "bizTransactionList" + TAIL),
            Map.entry("errorDeclaration", "declarationTime reason correctiveEventIDs"),
            Map.entry("quantityElement", "epcClass quantity uom"),
            Map.entry("sensorElement", "sensorMetadata sensorReport"),
            Map.entry("persistentDisposition", "unset set"),
            Map.entry("readPoint", "id"),
            Map.entry("bizLocation", "id"));

    private static final Pattern NOT_IN_NAMES =
            Pattern.compile("^[^A-Za-z_À-ÖØ-öø-ÿ一-龥]|[^\\w.À-ÖØ-öø-ÿ一-龥-]|^$|^(?=xmlns$)");

    private final StringBuilder xml = new StringBuilder();
    private final Map<String, String> prefixes = new LinkedHashMap<>();
    private final ExtensionNamespaces namespaces;

    private EpcisXmlWriter(ExtensionNamespaces namespaces) {
        this.namespaces = namespaces;
    }

    static String convert(EpcisEvent event) {
        EpcisXmlWriter writer = new EpcisXmlWriter(event.namespaces());
        String type = event.json().getString("type");
        writer.standard("", type, event.json());
        String declared = writer.prefixes.entrySet().stream()
                .map(one -> attribute("xmlns:" + one.getValue(), one.getKey()))
                .collect(Collectors.joining());
        return writer.xml.insert(type.length() + 1, declared).toString();
    }

    /** What XML cannot hold becomes the replacement character. */
    static String escaped(String text) {
        StringBuilder out = new StringBuilder(text.length());
        for (int at = 0; at < text.length(); at++) {
            char next = text.charAt(at);
            switch (next) {
                case '&' -> out.append("&amp;");
                case '<' -> out.append("&lt;");
                case '>' -> out.append("&gt;");
                case '\r' -> out.append("&#13;");
                case '\n', '\t' -> out.append(next);
                default -> out.append(next < ' ' || next > '�' ? '�' : next);
            }
        }
        return out.toString();
    }

    static String attribute(String name, String value) {
        return " " + name + "=\""
                + escaped(value).replace("\"", "&quot;").replace("\n", "&#10;").replace("\t", "&#9;") + "\"";
    }

    private void standard(String around, String name, JsonValue value) {
        xml.append('<').append(name);
        if (value instanceof JsonArray list) {
            xml.append('>');
            list.forEach(member -> standard(name, EpcisXmlToJson.LISTS.getOrDefault(name, name), member));
        } else if (!(value instanceof JsonObject object)) {
            xml.append('>').append(escaped(word(around, name, value)));
        } else if (EpcisXmlToJson.TYPED_LISTS.contains(around)) {
            EpcisEvent.members(object.get("type"))
                    .forEach(type -> xml.append(attribute("type", word(around, "type", type))));
            xml.append('>').append(escaped(object.getString(name)));
        } else if (name.equals("sensorMetadata") || name.equals("sensorReport")) {
            attributes(name, object);
        } else {
            xml.append('>');
            elements(name, object);
        }
        xml.append("</").append(name).append('>');
    }

    /** Sensor data has only attributes, so a structured extension stands there as JSON text. */
    private void attributes(String name, JsonObject object) {
        Map<String, String> all = new LinkedHashMap<>();
        object.forEach((key, value) ->
                all.put(qualified(key), value instanceof JsonObject ? value.toString() : word(name, key, value)));
        all.forEach((key, value) -> xml.append(attribute(key, value)));
        xml.append('>');
    }

    private void elements(String name, JsonObject object) {
        for (String field : ORDER.getOrDefault(name, "").split(" ", -1)) {
            JsonValue value = object.get(field);
            if (!EpcisXmlToJson.LISTS.containsKey(field)) {
                EpcisEvent.members(value).forEach(one -> standard(name, field, one));
            } else if (value instanceof JsonArray list && !list.isEmpty()) {
                standard(name, field, list);
            } else if (field.equals("epcList") || field.equals("childEPCs")) {
                standard(name, field, JsonValue.EMPTY_JSON_ARRAY);
            }
        }
        object.forEach((key, value) -> {
            if (key.contains(":")) {
                extension(key, value);
            }
        });
    }

    private static String word(String around, String field, JsonValue value) {
        String text = EpcisEvent.textOf(value);
        return CbvVocabulary.of(around, field).map(words -> words.uri(text)).orElse(text);
    }

    private void extension(String key, JsonValue values) {
        String name = qualified(key);
        for (JsonValue value : EpcisEvent.members(values)) {
            JsonObject inside = value instanceof JsonObject object ? object : JsonValue.EMPTY_JSON_OBJECT;
            JsonObjectBuilder attributes = JsonFactory.object();
            inside.forEach((field, one) -> {
                if (field.startsWith("@") && !field.equals("@value")) {
                    attributes.add(field.substring(1), one);
                }
            });
            xml.append('<').append(name);
            attributes(name, attributes.build());
            xml.append(escaped(EpcisEvent.textOf(value)));
            inside.forEach((field, one) -> {
                if (!field.startsWith("@")) {
                    extension(field, one);
                }
            });
            xml.append("</").append(name).append('>');
        }
    }

    private String qualified(String key) {
        QName name = namespaces.expand(key);
        String local = NOT_IN_NAMES.matcher(name.getLocalPart()).replaceAll("_");
        String next = "ns" + prefixes.size();
        return switch (name.getNamespaceURI()) {
            case "" -> local;
            case XMLConstants.XML_NS_URI -> "xml:" + local;
            default -> prefixes.computeIfAbsent(name.getNamespaceURI(), namespace -> next) + ":" + local;
        };
    }
}
