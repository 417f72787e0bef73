package com.jitrace.demo;

import com.jitrace.app.json.JsonFactory;
import jakarta.json.JsonArrayBuilder;
import jakarta.json.JsonObject;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Writes {@code demo.json}, which only its owner can read: the accounts of the demo, and codes in every state. */
final class DemoFile {
    record SignIn(String role, String user, String password) {}

    record Key(String role, String key) {}

    record Item(String state, String url, String gtin, String serial, String claimCode) {}

    /** A part, or an item made of parts; its state tells what can be tried with it. */
    record Part(String state, String url, String gtin, String serial) {}

    /** An item of a pack's example. */
    record ExampleItem(String pack, String product, String url, String gtin, String serial) {}

    private final Path file;
    private final String origin;
    final List<SignIn> signIns = new ArrayList<>();
    final List<Key> keys = new ArrayList<>();
    final List<Item> items = new ArrayList<>();
    final List<Part> parts = new ArrayList<>();
    final List<ExampleItem> packs = new ArrayList<>();

    /** Bottles of the Chinese brand, each with the city in which it is checked. */
    final List<Item> cities = new ArrayList<>();

    /** What the file holds: the last written state of each section, in their order. */
    private final List<JsonObject> written;

    private final int section;

    DemoFile(Path file, String origin) {
        this(file, origin, new ArrayList<>());
    }

    private DemoFile(Path file, String origin, List<JsonObject> written) {
        this.file = file;
        this.origin = origin;
        this.written = written;
        this.section = written.size();
        if (Files.exists(file)) {
            read();
        }
        written.add(asJson());
    }

    /** A view for another thread, whose new entries follow those of the earlier sections. Make all sections before any is written. */
    DemoFile nextSection() {
        return new DemoFile(file, origin, written);
    }

    private void read() {
        try {
            JsonObject json = JsonFactory.read(Files.readString(file));
            for (JsonObject s : json.getJsonArray("signIns").getValuesAs(JsonObject.class)) {
                signIns.add(new SignIn(s.getString("role"), s.getString("user"), s.getString("password")));
            }
            for (JsonObject k : json.getJsonArray("apiKeys").getValuesAs(JsonObject.class)) {
                keys.add(new Key(k.getString("role"), k.getString("key")));
            }
            items.addAll(items(json, "items"));
            cities.addAll(items(json, "cities"));
            for (JsonObject p : json.getOrDefault("parts", JsonValue.EMPTY_JSON_ARRAY)
                    .asJsonArray()
                    .getValuesAs(JsonObject.class)) {
                parts.add(
                        new Part(p.getString("state"), p.getString("url"), p.getString("gtin"), p.getString("serial")));
            }
            for (JsonObject item : json.getOrDefault("packs", JsonValue.EMPTY_JSON_ARRAY)
                    .asJsonArray()
                    .getValuesAs(JsonObject.class)) {
                packs.add(new ExampleItem(
                        item.getString("pack"),
                        item.getString("product"),
                        item.getString("url"),
                        item.getString("gtin"),
                        item.getString("serial")));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<Item> items(JsonObject json, String list) {
        return json.getOrDefault(list, JsonValue.EMPTY_JSON_ARRAY).asJsonArray().getValuesAs(JsonObject.class).stream()
                .map(i -> new Item(
                        i.getString("state"),
                        i.getString("url"),
                        i.getString("gtin"),
                        i.getString("serial"),
                        i.getString("claimCode")))
                .toList();
    }

    private static JsonArrayBuilder json(List<Item> some) {
        JsonArrayBuilder array = JsonFactory.array();
        some.forEach(i -> array.add(JsonFactory.object()
                .add("state", i.state())
                .add("url", i.url())
                .add("gtin", i.gtin())
                .add("serial", i.serial())
                .add("claimCode", i.claimCode())));
        return array;
    }

    /** The first in this state. */
    Optional<Part> part(String state) {
        return parts.stream().filter(part -> part.state().equals(state)).findFirst();
    }

    Optional<SignIn> signIn(String role) {
        return signIns.stream().filter(s -> s.role().equals(role)).findFirst();
    }

    private JsonObject asJson() {
        JsonArrayBuilder jsonSignIns = JsonFactory.array();
        signIns.forEach(s -> jsonSignIns.add(
                JsonFactory.object().add("role", s.role()).add("user", s.user()).add("password", s.password())));
        JsonArrayBuilder jsonKeys = JsonFactory.array();
        keys.forEach(
                k -> jsonKeys.add(JsonFactory.object().add("role", k.role()).add("key", k.key())));
        JsonArrayBuilder jsonParts = JsonFactory.array();
        parts.forEach(p -> jsonParts.add(JsonFactory.object()
                .add("state", p.state())
                .add("url", p.url())
                .add("gtin", p.gtin())
                .add("serial", p.serial())));
        JsonArrayBuilder jsonPacks = JsonFactory.array();
        packs.forEach(item -> jsonPacks.add(JsonFactory.object()
                .add("pack", item.pack())
                .add("product", item.product())
                .add("url", item.url())
                .add("gtin", item.gtin())
                .add("serial", item.serial())));
        return JsonFactory.object()
                .add("signIns", jsonSignIns)
                .add("apiKeys", jsonKeys)
                .add("items", json(items))
                .add("parts", jsonParts)
                .add("packs", jsonPacks)
                .add("cities", json(cities))
                .build();
    }

    void write() {
        synchronized (written) {
            written.set(section, asJson());
            JsonObjectBuilder all = JsonFactory.object().add("origin", origin);
            written.getFirst().keySet().forEach(list -> all.add(list, joined(list)));
            replace(all.build().toString());
        }
    }

    /** Programs wait for the API keys before they read the first brand's items, so no key is listed before those. */
    private JsonArrayBuilder joined(String list) {
        JsonArrayBuilder all = JsonFactory.array();
        boolean tooEarly = list.equals("apiKeys")
                && written.size() > 1
                && written.getFirst().getJsonArray("items").isEmpty();
        Set<JsonValue> listed = new HashSet<>();
        written.stream()
                .flatMap(one -> one.getJsonArray(list).getValuesAs(JsonObject.class).stream())
                .filter(entry -> !tooEarly && listed.add(entry.getOrDefault("role", entry)))
                .forEach(all::add);
        return all;
    }

    private void replace(String text) {
        Path draft = file.resolveSibling(file.getFileName() + ".new");
        try {
            Files.deleteIfExists(draft);
            Files.createFile(draft, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
            Files.writeString(draft, text, StandardOpenOption.TRUNCATE_EXISTING);
            Files.move(draft, file, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } catch (IOException e) {
            throw new UncheckedIOException("demo.json cannot be written: " + file, e);
        }
    }
}
