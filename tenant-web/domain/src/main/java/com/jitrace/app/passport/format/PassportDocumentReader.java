package com.jitrace.app.passport.format;

import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.json.JsonInput;
import com.jitrace.app.table.ImportTable;
import com.jitrace.app.table.TextEncoding;
import com.jitrace.app.table.UnreadableTableException;
import com.jitrace.spi.PassportField;
import com.jitrace.spi.PassportType;
import com.jitrace.spi.ValueType;
import jakarta.json.JsonArray;
import jakarta.json.JsonException;
import jakarta.json.JsonNumber;
import jakarta.json.JsonObject;
import jakarta.json.JsonString;
import jakarta.json.JsonValue;
import java.math.BigDecimal;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads one passport in either form of EN 18223, or as JSON-LD. No context is fetched: names count without their prefix, their capitals and a leading
 * "has".
 */
final class PassportDocumentReader {
    private static final int DEPTH_MAX = 20;
    private static final int UNUSED_NAMED_MAX = 300;
    private static final int DIGITS_MAX = 40;
    private static final int HEAD_BYTES_MAX = 64 << 10;

    /** Of all values together. A long name counts again for each value below it. */
    private static final int PATH_CHARACTERS_MAX = 8 << 20;

    private static final Pattern JSON = Pattern.compile("\\uFEFF?\\s*[{\\[]");
    private static final Pattern NO_DATA = Pattern.compile("@?(context|type|id)|_.*");
    private static final List<String> IDENTIFIERS = List.of("uniqueProductIdentifier", "id", "@id");
    /** Powers of ten between units of UN/ECE Recommendation 20. */
    private static final Map<String, Integer> CONVERSIONS =
            Map.of("KWT WTT", 3, "WTT KWT", -3, "WHR KWH", -3, "GRM KGM", -3, "E09 AMH", -3, "E45 OHM", -3);

    /** @param unit or "" */
    private record Leaf(int place, String path, String text, String unit) {}

    private final List<Leaf> leaves = new ArrayList<>();
    private long pathCharacters;

    private PassportDocumentReader() {}

    static boolean isJson(byte[] bytes) {
        return JSON.matcher(new String(bytes, 0, Math.min(bytes.length, HEAD_BYTES_MAX), TextEncoding.unicodeOf(bytes)))
                .lookingAt();
    }

    static ImportTable read(PassportType type, byte[] bytes, String subject) throws UnreadableTableException {
        JsonObject json = parsed(bytes);
        PassportDocumentReader document = new PassportDocumentReader();
        document.collect("", json, "", 0);
        Set<Leaf> used = new HashSet<>();
        Map<String, String> values = document.values(type, used);
        if (values.isEmpty()) {
            throw new UnreadableTableException("passports.no-fields");
        }
        String named = Stream.concat(Stream.of(subject), IDENTIFIERS.stream().map(name -> json.getString(name, "")))
                .filter(one -> !one.isBlank())
                .findFirst()
                .orElse("");
        Optional<Boolean> archived =
                json.getString("dppStatus", "").equalsIgnoreCase("archived") ? Optional.of(true) : Optional.empty();
        return PassportImportFile.ofDocument(new PassportChange(0, named, values, archived), document.unused(used));
    }

    private static JsonObject parsed(byte[] bytes) throws UnreadableTableException {
        try {
            String text = TextEncoding.unicodeOf(bytes)
                    .newDecoder()
                    .decode(ByteBuffer.wrap(bytes))
                    .toString()
                    .replaceFirst("^\\uFEFF", "");
            JsonInput.check(text.getBytes(StandardCharsets.UTF_8));
            return JsonFactory.read(text);
        } catch (CharacterCodingException | JsonException e) {
            throw new UnreadableTableException("passports.no-json", String.valueOf(e.getMessage()));
        }
    }

    private void collect(String path, JsonValue value, String unit, int depth) throws UnreadableTableException {
        if (depth > DEPTH_MAX) {
            throw new UnreadableTableException("passports.too-deep", DEPTH_MAX);
        }
        pathCharacters += path.length();
        if (pathCharacters > PATH_CHARACTERS_MAX) {
            throw new UnreadableTableException("table.too-much-text", PATH_CHARACTERS_MAX >> 20);
        }
        switch (value) {
            case JsonArray array
            when !array.isEmpty()
                    && array.stream().allMatch(one -> !text(one, "elementId").isEmpty()) ->
                collectMembers(path, elements(array), depth);
            case JsonArray array -> {
                for (JsonValue one : inOneLanguage(array)) {
                    collect(path, one, unit, depth + 1);
                }
            }
            case JsonObject object -> collectMembers(path, object, depth);
            case JsonString string ->
                add(path, string.getString().replaceAll("\\s+", " ").strip(), unit);
            case JsonNumber number ->
                add(
                        path,
                        Math.abs((long) number.bigDecimalValue().scale()) > DIGITS_MAX
                                ? number.toString()
                                : number.bigDecimalValue().toPlainString(),
                        unit);
            default -> add(path, value.equals(JsonValue.NULL) ? "" : value.toString(), unit);
        }
    }

    private void collectMembers(String path, Map<String, JsonValue> object, int depth) throws UnreadableTableException {
        Map<String, JsonValue> members = new LinkedHashMap<>();
        object.forEach((name, member) -> members.put(name.substring(name.lastIndexOf(':') + 1), member));
        JsonValue reference = members.getOrDefault("@id", members.getOrDefault("id", JsonValue.NULL));
        members.keySet()
                .removeIf(name -> NO_DATA.matcher(name).matches() || (depth == 0 && DppJson.ENVELOPE.contains(name)));
        if (members.isEmpty() || members.containsKey("value") || members.containsKey("@value")) {
            collect(
                    path,
                    members.getOrDefault("value", members.getOrDefault("@value", reference)),
                    members.get("unitCode") instanceof JsonString unit ? unit.getString() : "",
                    depth + 1);
            return;
        }
        for (Map.Entry<String, JsonValue> member : members.entrySet()) {
            String name = depth == 0 && member.getKey().equals("elements") ? "" : member.getKey();
            collect(path.isEmpty() ? name : path + "." + name, member.getValue(), "", depth + 1);
        }
    }

    /** The data elements of the full form as members. */
    private static Map<String, JsonValue> elements(JsonArray array) {
        Map<String, JsonValue> members = new LinkedHashMap<>();
        array.getValuesAs(JsonObject.class)
                .forEach(element -> members.put(
                        element.getString("elementId"),
                        element.getOrDefault(
                                "elements",
                                element.getOrDefault("value", element.getOrDefault("url", JsonValue.NULL)))));
        return members;
    }

    /** Of translations the English ones, or else those in the first language. */
    private static List<JsonValue> inOneLanguage(JsonArray array) {
        String chosen = array.stream()
                .map(PassportDocumentReader::language)
                .min(Comparator.comparing(tag -> !tag.startsWith("en")))
                .orElse("");
        return array.stream().filter(one -> language(one).equals(chosen)).toList();
    }

    private static String language(JsonValue value) {
        return text(value, "@language") + text(value, "language");
    }

    private static String text(JsonValue value, String name) {
        return value instanceof JsonObject object ? object.getString(name, "") : "";
    }

    private void add(String path, String text, String unit) {
        if (!text.isEmpty()) {
            leaves.add(new Leaf(leaves.size(), path, text, unit));
        }
    }

    private Map<String, String> values(PassportType type, Set<Leaf> used) throws UnreadableTableException {
        Map<String, List<Leaf>> byPath = leaves.stream().collect(Collectors.groupingBy(leaf -> folded(leaf.path())));
        Map<String, StringJoiner> values = new HashMap<>();
        Map<Leaf, PassportField> otherUnit = new LinkedHashMap<>();
        for (PassportField field : type.fields()) {
            boolean list = field.path().contains("[]");
            List<Leaf> found = Stream.concat(Stream.of(field.path()), field.aliases().stream())
                    .map(path -> byPath.getOrDefault(folded(path), List.of()))
                    .filter(some -> !some.isEmpty())
                    .findFirst()
                    .orElse(List.of());
            for (Leaf leaf : list || found.isEmpty() ? found : found.subList(0, 1)) {
                // a bare number belongs to the first field at its place
                if (!used.contains(leaf)) {
                    converted(leaf, field)
                            .ifPresentOrElse(
                                    text -> {
                                        values.computeIfAbsent(field.id(), id -> new StringJoiner("; "))
                                                .add(text);
                                        used.add(leaf);
                                    },
                                    () -> otherUnit.putIfAbsent(leaf, field));
                }
            }
        }
        for (Map.Entry<Leaf, PassportField> one : otherUnit.entrySet()) {
            if (!used.contains(one.getKey())) {
                throw new UnreadableTableException(
                        "passports.unit", one.getKey().path(), one.getKey().unit(), unitOf(one.getValue()));
            }
        }
        return values.entrySet().stream()
                .collect(Collectors.toMap(
                        Map.Entry::getKey, one -> one.getValue().toString()));
    }

    private static String unitOf(PassportField field) {
        return field.attribute().unit().map(unit -> unit.code()).orElse("C62");
    }

    /** Empty when the unit does not fit. */
    private static Optional<String> converted(Leaf leaf, PassportField field) {
        if (leaf.unit().isEmpty() || leaf.unit().equals(unitOf(field))) {
            return Optional.of(fitted(leaf.text(), field));
        }
        return Optional.ofNullable(CONVERSIONS.get(leaf.unit() + " " + unitOf(field)))
                .filter(power -> leaf.text().matches("-?\\d{1,20}(\\.\\d{1,20})?"))
                .map(power -> new BigDecimal(leaf.text())
                        .scaleByPowerOfTen(power)
                        .stripTrailingZeros()
                        .toPlainString());
    }

    /** A choice may be an address or a short name like "lmt", and a day may come with its time. */
    private static String fitted(String text, PassportField field) {
        ValueType type = field.attribute().type();
        if (type.check(field.id(), text).isEmpty()) {
            return text;
        }
        if (type instanceof ValueType.Choice choice) {
            String name = text.replaceFirst("^.*[:/#]", "");
            Pattern firstWord = Pattern.compile("(?i:" + Pattern.quote(name) + ")[A-Z][a-z]+");
            List<String> meant =
                    choice.ids().stream().filter(firstWord.asMatchPredicate()).toList();
            return meant.size() == 1 && !choice.ids().contains(name) ? meant.getFirst() : name;
        }
        return text.replaceFirst("^(\\d{4}-\\d\\d-\\d\\d)T[-+:.\\dZ]+$", "$1");
    }

    private static String folded(String path) {
        return path.replace("[]", "")
                .replaceFirst("\\.value$", "")
                .replaceAll("(^|\\.)has(?=[A-Z])", "$1")
                .toLowerCase(Locale.ROOT);
    }

    /** A member of which nothing is used is named as a whole. */
    private List<String> unused(Set<Leaf> used) {
        Set<String> touched = used.stream().map(PassportDocumentReader::member).collect(Collectors.toSet());
        return leaves.stream()
                .filter(leaf -> !used.contains(leaf))
                .map(leaf -> touched.contains(member(leaf)) ? leaf.path() : member(leaf))
                .distinct()
                .limit(UNUSED_NAMED_MAX)
                .toList();
    }

    private static String member(Leaf leaf) {
        return leaf.path().replaceFirst("\\..*", "");
    }
}
