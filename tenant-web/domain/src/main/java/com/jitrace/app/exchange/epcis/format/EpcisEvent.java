package com.jitrace.app.exchange.epcis.format;

import com.jitrace.app.json.JsonFactory;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** An event in the JSON form, whichever way it came. */
public record EpcisEvent(JsonObject json) {
    public static final List<String> EPC_FIELDS =
            List.of("epcList", "childEPCs", "parentID", "inputEPCList", "outputEPCList");
    public static final List<String> CLASS_FIELDS = List.of(
            "quantityList/epcClass",
            "childQuantityList/epcClass",
            "inputQuantityList/epcClass",
            "outputQuantityList/epcClass");
    /** Name a party and a region that have no GLN. */
    public static final String PARTY_URN = "urn:jitrace:party:";

    public static final String REGION_URN = "urn:jitrace:region:";

    /** Names an item without its code, like {@code urn:jitrace:item:7F3KQ:12}. */
    public static final String ITEM_URN = "urn:jitrace:item:";
    /** Begins the bizStep of a pack's business step, like {@code urn:jitrace:step:food.cool}. */
    public static final String STEP_URN = "urn:jitrace:step:";

    /** Of JiTrace's own extensions. */
    public static final String NAMESPACE = "urn:jitrace:epcis:";

    private static final int HALF_MILLI_NANOS = 500_000;

    /** Reads the text of an event as it is kept. */
    public static EpcisEvent of(String kept) {
        return new EpcisEvent(kept.startsWith("<") ? EpcisXmlToJson.convert(kept) : JsonFactory.read(kept));
    }

    /** All values at a path like "readPoint/id", through lists; "" is the event itself. */
    public List<JsonValue> values(String path) {
        if (!path.isEmpty() && path.indexOf('/') < 0) {
            return members(json.get(path));
        }
        List<JsonValue> found = List.of(json);
        for (String name : path.isEmpty() ? new String[0] : path.split("/", -1)) {
            List<JsonValue> next = new ArrayList<>();
            for (JsonValue value : found) {
                if (value instanceof JsonObject object) {
                    next.addAll(members(object.get(name)));
                }
            }
            found = next;
        }
        return found;
    }

    /** The members of a list, or the one value. */
    public static List<JsonValue> members(@Nullable JsonValue value) {
        if (value instanceof JsonArray array) {
            List<JsonValue> all = new ArrayList<>();
            array.forEach(one -> all.addAll(members(one)));
            return all;
        }
        return value == null ? List.of() : List.of(value);
    }

    /** "" for null and for an object without {@code @value}. */
    public static String textOf(JsonValue value) {
        return switch (value) {
            case JsonString string -> string.getString();
            case JsonObject object -> textOf(object.getOrDefault("@value", JsonValue.NULL));
            default -> value.equals(JsonValue.NULL) ? "" : value.toString();
        };
    }

    public List<String> texts(String path) {
        List<JsonValue> found = values(path);
        return found.isEmpty()
                ? List.of()
                : found.stream().map(EpcisEvent::textOf).toList();
    }
    /** The first value in its {@linkplain CbvVocabulary#comparable comparable} spelling, or "". */
    public String word(String path) {
        List<JsonValue> found = values(path);
        return found.isEmpty() ? "" : CbvVocabulary.comparable(textOf(found.getFirst()));
    }

    public List<JsonObject> objects(String path) {
        return values(path).stream()
                .filter(JsonObject.class::isInstance)
                .map(JsonObject.class::cast)
                .toList();
    }

    /** The values of one type in the list of "source", "destination" or "bizTransaction". */
    public List<String> typed(String member, String type) {
        return objects(member + "List").stream()
                .filter(one ->
                        CbvVocabulary.comparable(one.getString("type", "")).equals(type))
                .map(one -> one.getString(member))
                .toList();
    }

    /** An attribute of CBV's master data in the ILMD, like "lotNumber", or "". */
    public String masterData(String name) {
        return objects("ilmd").stream()
                .flatMap(ilmd -> ilmd.entrySet().stream())
                .filter(field -> namespaces()
                        .expand(field.getKey())
                        .toString()
                        .equals("{" + ExtensionNamespaces.MASTER_DATA + "}" + name))
                .map(field -> textOf(field.getValue()))
                .findFirst()
                .orElse("");
    }

    /** The extensions like {@code jitrace:luxury.destination}, by {@code pack.attribute}. */
    public Map<String, String> packValues() {
        Map<String, String> values = new HashMap<>();
        json.forEach((key, value) -> Optional.of(key)
                .filter(name -> name.lastIndexOf('.') > name.lastIndexOf(':'))
                .map(name -> namespaces().expand(name))
                .filter(name -> name.getNamespaceURI().equals(NAMESPACE))
                .ifPresent(name -> values.put(name.getLocalPart(), textOf(value))));
        return values;
    }

    /** The business step that its bizStep names, {@code pack.step}, or "". */
    public String packStep() {
        String step = word("bizStep");
        return step.startsWith(STEP_URN) && step.contains(".") ? step.substring(STEP_URN.length()) : "";
    }

    public ExtensionNamespaces namespaces() {
        return ExtensionNamespaces.of(this);
    }

    public boolean declaresError() {
        return json.containsKey("errorDeclaration");
    }

    public long time() {
        return millis(json.getString("eventTime"));
    }

    /** Rounds half up; throws {@link java.time.DateTimeException}. */
    public static long millis(String time) {
        return OffsetDateTime.parse(time)
                .plusNanos(HALF_MILLI_NANOS)
                .toInstant()
                .toEpochMilli();
    }

    /** The identifiers in these fields, canonical and each once. */
    public List<String> epcs(List<String> fields) {
        Set<String> all = new LinkedHashSet<>();
        for (String field : fields) {
            for (JsonValue value : values(field)) {
                all.add(Epc.canonical(textOf(value)));
            }
        }
        return List.copyOf(all);
    }

    public boolean isAggregation() {
        return json.getString("type").equals("AggregationEvent");
    }
}
