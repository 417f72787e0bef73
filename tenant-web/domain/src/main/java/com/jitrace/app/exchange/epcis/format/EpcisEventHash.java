package com.jitrace.app.exchange.epcis.format;

import com.jitrace.chain.merkle.Hash;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The event hash of CBV 2.0, clause 8.9, as docs/spec/epcis.md fixes it. */
public final class EpcisEventHash {
    private static final List<String> QUANTITY = List.of("epcClass", "quantity", "uom");
    /** The standard fields inside each field, in the order in which they are hashed; "" is the event. */
    private static final Map<String, List<String>> ORDER = Map.ofEntries(
            order(
                    "",
                    "eventTime eventTimeZoneOffset epcList parentID inputEPCList childEPCs quantityList"
                            + " childQuantityList inputQuantityList outputEPCList outputQuantityList action"
                            + " transformationID bizStep disposition persistentDisposition readPoint bizLocation"
                            + " bizTransactionList sourceList destinationList sensorElementList"),
            Map.entry("quantityList", QUANTITY),
            Map.entry("childQuantityList", QUANTITY),
            Map.entry("inputQuantityList", QUANTITY),
            Map.entry("outputQuantityList", QUANTITY),
            order("persistentDisposition", "set unset"),
            order("readPoint", "id"),
            order("bizLocation", "id"),
            order("bizTransactionList", "type bizTransaction"),
            order("sourceList", "type source"),
            order("destinationList", "type destination"),
            order("sensorElementList", "sensorMetadata sensorReport"),
            order(
                    "sensorMetadata",
                    "time startTime endTime deviceID deviceMetadata rawData dataProcessingMethod bizRules"),
            order(
                    "sensorReport",
                    "type exception deviceID deviceMetadata rawData dataProcessingMethod time microorganism"
                            + " chemicalSubstance value component stringValue booleanValue hexBinaryValue uriValue"
                            + " minValue maxValue meanValue sDev percRank percValue uom coordinateReferenceSystem"));

    private static final Set<String> TIMES = Set.of("eventTime", "time", "startTime", "endTime");
    private static final DateTimeFormatter UTC = DateTimeFormatter.ofPattern(
                    "uuuu-MM-dd'T'HH:mm:ss.SSS'Z'", Locale.ROOT)
            .withZone(ZoneOffset.UTC);
    /** Bounded, because a number is written out without its exponent. */
    private static final Pattern NUMBER =
            Pattern.compile("[+-]?(\\d{1,100}(\\.\\d{0,100})?|\\.\\d{1,100})([eE][+-]?\\d{1,2})?");

    private final ExtensionNamespaces namespaces;
    private final UnaryOperator<String> links;

    private EpcisEventHash(ExtensionNamespaces namespaces, UnaryOperator<String> links) {
        this.links = links;
        this.namespaces = namespaces;
    }

    private static Map.Entry<String, List<String>> order(String field, String inside) {
        return Map.entry(field, List.of(inside.split(" ", -1)));
    }

    public static String of(EpcisEvent event) {
        return sha256(preHash(event));
    }

    public static String id(String hash) {
        return "ni:///sha-256;" + hash + "?ver=CBV2.0";
    }

    public static String sha256(String text) {
        return Hash.over(text.getBytes(StandardCharsets.UTF_8)).hex();
    }

    public static Optional<BigDecimal> number(String text) {
        return NUMBER.matcher(text).matches() ? Optional.of(new BigDecimal(text)) : Optional.empty();
    }

    /** As release 0.3 computed it, whose stored events must still be recognised. */
    static String earlier(EpcisEvent event) {
        return sha256(preHash(event, new EpcisEventHash(event.namespaces(), Epc::canonical)));
    }

    static String preHash(EpcisEvent event) {
        return preHash(
                event,
                new EpcisEventHash(
                        ExtensionNamespaces.asDeclared(event), link -> Epc.canonical(Epc.withNumericKeys(link))));
    }

    private static String preHash(EpcisEvent event, EpcisEventHash hash) {
        JsonObject json = event.json();
        return "eventType=" + json.getString("type") + hash.standard("", json) + hash.sorted(json, "ilmd"::equals)
                + hash.extensions("", json);
    }

    private String standard(String around, JsonObject object) {
        StringBuilder all = new StringBuilder();
        for (String field : ORDER.getOrDefault(around, List.of())) {
            if (object.containsKey(field)) {
                String members = EpcisEvent.members(object.get(field)).stream()
                        .map(value -> value instanceof JsonObject inner
                                ? standard(field, inner)
                                : standardValue(around, field, EpcisEvent.textOf(value)))
                        .map(text -> named(memberName(field), text))
                        .sorted()
                        .collect(Collectors.joining());
                all.append(named(
                        EpcisXmlToJson.LISTS.containsKey(field) && !field.equals("sensorElementList") ? field : "",
                        members));
            }
        }
        return all.toString();
    }

    private static String memberName(String field) {
        return EpcisXmlToJson.TYPED_LISTS.contains(field) ? "" : EpcisXmlToJson.LISTS.getOrDefault(field, field);
    }

    private static String named(String name, String content) {
        return content.isEmpty() ? "" : name + content;
    }

    private String standardValue(String around, String field, String text) {
        return TIMES.contains(field)
                ? "=" + UTC.format(Instant.ofEpochMilli(EpcisEvent.millis(text)))
                : value(CbvVocabulary.of(around, field)
                        .map(words -> words.uri(text))
                        .orElse(text));
    }

    private String value(String written) {
        String text = written.strip();
        return named(
                "=",
                number(text)
                        .map(number -> number.stripTrailingZeros().toPlainString())
                        .orElseGet(() -> links.apply(CbvVocabulary.webForm(text))));
    }

    /** Those inside standard fields, behind the names of these fields, and then the object's own. */
    private String extensions(String around, JsonObject object) {
        StringBuilder all = new StringBuilder();
        for (String field : ORDER.getOrDefault(around, List.of())) {
            for (JsonValue value : EpcisEvent.members(object.get(field))) {
                if (value instanceof JsonObject inner) {
                    all.append(named(memberName(field), extensions(field, inner)));
                }
            }
        }
        return all + sorted(object, key -> key.contains(":"));
    }

    private String sorted(JsonObject object, Predicate<String> wanted) {
        List<String> all = new ArrayList<>();
        object.forEach((key, values) -> {
            if (wanted.test(key)) {
                String name = namespaces.expand(key).toString();
                for (JsonValue one : EpcisEvent.members(values)) {
                    all.add(name
                            + value(EpcisEvent.textOf(one))
                            + (one instanceof JsonObject inner ? sorted(inner, field -> !field.equals("@value")) : ""));
                }
            }
        });
        return all.stream().sorted().collect(Collectors.joining());
    }
}
