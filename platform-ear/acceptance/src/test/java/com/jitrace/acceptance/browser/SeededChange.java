package com.jitrace.acceptance.browser;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.google.gson.JsonPrimitive;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A file with one byte changed, or with one field changed or left out. */
final class SeededChange {
    private record Field(JsonElement value, Consumer<JsonElement> replace, Runnable remove) {}

    private final String name;
    private final byte[] before;
    private final byte[] after;

    SeededChange(String name, byte[] before, Random random) {
        this.name = name;
        this.before = before;
        this.after = isJson() && random.nextBoolean() ? withOtherField(before, random) : withOtherByte(before, random);
    }

    byte[] bytes() {
        return after;
    }

    private boolean isJson() {
        return name.matches(".*(\\.json|chain/genesis|chain/succession)");
    }

    private static JsonElement json(byte[] bytes) {
        return JsonParser.parseString(new String(bytes, UTF_8));
    }

    private static byte[] withOtherByte(byte[] bytes, Random random) {
        byte[] changed = bytes.clone();
        // a single bit often leaves the file well-formed
        changed[random.nextInt(bytes.length)] ^=
                (byte) (random.nextInt(4) > 0 ? 1 << random.nextInt(6) : random.nextInt(1, 256));
        return changed;
    }

    private static byte[] withOtherField(byte[] bytes, Random random) {
        JsonElement root = json(bytes);
        List<Field> fields = new ArrayList<>();
        collect(root, fields);
        Field field = fields.get(random.nextInt(fields.size()));
        switch (random.nextInt(6)) {
            case 0 -> field.remove().run();
            case 1 ->
                field.replace()
                        .accept(fields.get(random.nextInt(fields.size()))
                                .value()
                                .deepCopy());
            default -> field.replace().accept(nearby(field.value(), random));
        }
        return root.equals(json(bytes))
                ? withOtherField(bytes, random)
                : root.toString().getBytes(UTF_8);
    }

    private static void collect(JsonElement parent, List<Field> fields) {
        if (parent instanceof JsonObject object) {
            object.asMap().forEach((key, value) -> {
                fields.add(new Field(value, other -> object.add(key, other), () -> object.remove(key)));
                collect(value, fields);
            });
        } else if (parent instanceof JsonArray array) {
            IntStream.range(0, array.size()).forEach(at -> {
                fields.add(new Field(array.get(at), other -> array.set(at, other), () -> array.remove(at)));
                collect(array.get(at), fields);
            });
        }
    }

    private static JsonElement nearby(JsonElement value, Random random) {
        if (!(value instanceof JsonPrimitive simple)) {
            return value.isJsonArray() ? new JsonArray() : new JsonObject();
        } else if (simple.isBoolean()) {
            return new JsonPrimitive(!simple.getAsBoolean());
        } else if (simple.isNumber()) {
            return new JsonPrimitive(
                    simple.getAsLong() + List.of(-1L, 1L, 1L << 32).get(random.nextInt(3)));
        }
        int at = random.nextInt(simple.getAsString().length() + 1);
        return new JsonPrimitive(new StringBuilder(simple.getAsString())
                .replace(at, at + 1, List.of("", "0", "7", "a", "B", "\n").get(random.nextInt(6)))
                .toString());
    }

    /** What a reader of the file would find changed: fields like {@code journey.time}, with a minus in front if they are gone, or the file. */
    Set<String> differences() {
        Set<String> found = new TreeSet<>();
        if (isJson()) {
            compare("", json(before), json(after), found);
        } else if (name.endsWith(".csv") && labels(before).equals(labels(after))) {
            found.add("digital_link");
        } else if (!name.matches(".*\\.(salts|jsonl)") || !lines(before).equals(lines(after))) {
            found.add(name);
        }
        return found;
    }

    private static List<String> lines(byte[] file) {
        return new String(file, UTF_8).lines().toList();
    }

    private static List<String> labels(byte[] csv) {
        return lines(csv).stream()
                .skip(1)
                .flatMap(row -> Stream.of(row.split(",", -1)).limit(3))
                .filter(cell -> !cell.isEmpty())
                .toList();
    }

    private static void compare(String path, JsonElement was, JsonElement now, Set<String> found) {
        if (was instanceof JsonObject old && now instanceof JsonObject object) {
            old.asMap().forEach((key, value) -> {
                String below = path.isEmpty() || path.equals("answer") ? key : path + "." + key;
                if (object.has(key)) {
                    compare(below, value, object.get(key), found);
                } else if (!value.toString().matches("\\[]|\\{}|\"\"|false")) {
                    found.add("-" + below);
                }
            });
        } else if (was instanceof JsonArray old
                && now instanceof JsonArray array
                && !old.equals(array)
                && old.asList().containsAll(array.asList())) {
            found.add("-" + path);
        } else if (was instanceof JsonArray old && now instanceof JsonArray array && old.size() == array.size()) {
            IntStream.range(0, old.size()).forEach(at -> compare(path, old.get(at), array.get(at), found));
        } else if (!was.equals(now)) {
            found.add(path);
        }
    }
}
