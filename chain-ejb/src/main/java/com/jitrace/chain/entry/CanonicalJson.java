package com.jitrace.chain.entry;

import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * An immutable JSON object whose fields are in the order of RFC 8785 (UTF-16 code units). Two parallel arrays instead of a map: an object has about
 * a dozen fields, and a node reads and writes hundreds of thousands of objects per second.
 */
public final class CanonicalJson implements Json {
    public static final CanonicalJson EMPTY = new CanonicalJson(new String[0], new Json[0]);

    private final String[] names;
    private final Json[] values;

    private CanonicalJson(String[] names, Json[] values) {
        this.names = names;
        this.values = values;
    }

    /** Uses the arrays without copying them. The names must be strictly ascending, with one value each. */
    static CanonicalJson owning(String[] names, Json[] values) {
        return names.length == 0 ? EMPTY : new CanonicalJson(names, values);
    }

    /** Reads bytes that must be in canonical form; throws {@link MalformedStatementException} otherwise. */
    public static CanonicalJson parse(byte[] canonical) {
        return JsonReader.readCanonical(canonical);
    }

    public CanonicalJson with(String name, Json value) {
        int place = find(name);
        if (place >= 0) {
            Json[] replaced = values.clone();
            replaced[place] = value;
            return new CanonicalJson(names, replaced);
        }
        int at = -place - 1;
        String[] moreNames = Arrays.copyOf(names, names.length + 1);
        Json[] moreValues = Arrays.copyOf(values, values.length + 1);
        System.arraycopy(names, at, moreNames, at + 1, names.length - at);
        System.arraycopy(values, at, moreValues, at + 1, values.length - at);
        moreNames[at] = name;
        moreValues[at] = value;
        return new CanonicalJson(moreNames, moreValues);
    }

    public CanonicalJson with(String name, String value) {
        return with(name, Json.text(value));
    }

    public CanonicalJson with(String name, long value) {
        return with(name, Json.whole(value));
    }

    public CanonicalJson with(String name, List<String> texts) {
        return with(name, Json.texts(texts));
    }

    /** Adds the field only if there is a value. */
    public CanonicalJson withText(String name, Optional<String> value) {
        return value.map(v -> with(name, v)).orElse(this);
    }

    public CanonicalJson withWhole(String name, Optional<Long> value) {
        return value.map(v -> with(name, v.longValue())).orElse(this);
    }

    public CanonicalJson without(String name) {
        int place = find(name);
        if (place < 0) {
            return this;
        }
        String[] fewerNames = Arrays.copyOf(names, names.length - 1);
        Json[] fewerValues = Arrays.copyOf(values, values.length - 1);
        System.arraycopy(names, place + 1, fewerNames, place, fewerNames.length - place);
        System.arraycopy(values, place + 1, fewerValues, place, fewerValues.length - place);
        return owning(fewerNames, fewerValues);
    }

    public Optional<Json> get(String name) {
        int place = find(name);
        return place < 0 ? Optional.empty() : Optional.of(values[place]);
    }

    /** The text field of this name; throws IllegalStateException if there is none. Only for values that the chain itself wrote. */
    public String text(String name) {
        return optionalText(name).orElseThrow(() -> new IllegalStateException("no text " + name + " in " + this));
    }

    public Optional<String> optionalText(String name) {
        int place = find(name);
        return place >= 0 && values[place] instanceof Text text ? Optional.of(text.value()) : Optional.empty();
    }

    public long whole(String name) {
        return optionalWhole(name).orElseThrow(() -> new IllegalStateException("no number " + name + " in " + this));
    }

    public Optional<Long> optionalWhole(String name) {
        int place = find(name);
        return place >= 0 && values[place] instanceof Whole whole ? Optional.of(whole.value()) : Optional.empty();
    }

    /** The texts of an array field; empty if the field is absent. */
    public List<String> texts(String name) {
        int place = find(name);
        return place >= 0
                        && values[place] instanceof Array array
                        && !array.values().isEmpty()
                ? array.values().stream().map(v -> ((Text) v).value()).toList()
                : List.of();
    }

    public SortedMap<String, Json> fields() {
        SortedMap<String, Json> fields = new TreeMap<>();
        for (int i = 0; i < names.length; i++) {
            fields.put(names[i], values[i]);
        }
        return Collections.unmodifiableSortedMap(fields);
    }

    int size() {
        return names.length;
    }

    String name(int place) {
        return names[place];
    }

    Json value(int place) {
        return values[place];
    }

    /** The index of a field; if there is none, −1 − the index at which it would be inserted. */
    int find(String name) {
        return Arrays.binarySearch(names, name);
    }

    /** The canonical bytes of RFC 8785. */
    public byte[] canonical() {
        return JsonWriter.canonical(this);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof CanonicalJson object
                && Arrays.equals(names, object.names)
                && Arrays.equals(values, object.values);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(names) + Arrays.hashCode(values);
    }

    @Override
    public String toString() {
        return JsonWriter.text(this);
    }

    /** Builds an object from fields that arrive in ascending order. */
    static final class Ascending {
        private String[] names = new String[4];
        private Json[] values = new Json[4];
        private int size;

        /** Returns false, and adds nothing, if the name is not greater than the last one. */
        boolean add(String name, Json value) {
            if (size > 0 && names[size - 1].compareTo(name) >= 0) {
                return false;
            }
            if (size == names.length) {
                names = Arrays.copyOf(names, 2 * size);
                values = Arrays.copyOf(values, 2 * size);
            }
            names[size] = name;
            values[size++] = value;
            return true;
        }

        CanonicalJson object() {
            return size == names.length
                    ? owning(names, values)
                    : owning(Arrays.copyOf(names, size), Arrays.copyOf(values, size));
        }
    }

    /** Reads each element of a list, as an empty object if it is none; throws {@link MalformedStatementException} if the field is no list. */
    public <T> List<T> objects(String name, Function<CanonicalJson, T> reader) {
        if (!(get(name).orElse(EMPTY) instanceof Json.Array array)) {
            throw MalformedStatementException.form("no " + name);
        }
        return array.values().stream()
                .map(value -> reader.apply(value instanceof CanonicalJson object ? object : EMPTY))
                .toList();
    }
}
