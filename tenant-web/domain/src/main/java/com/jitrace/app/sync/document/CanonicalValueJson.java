package com.jitrace.app.sync.document;

import com.jitrace.chain.entry.CanonicalJson;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Values by name as canonical JSON. */
public final class CanonicalValueJson {
    private CanonicalValueJson() {}

    public static CanonicalJson json(Map<String, String> values) {
        CanonicalJson json = CanonicalJson.EMPTY;
        for (Map.Entry<String, String> one : values.entrySet()) {
            json = json.with(one.getKey(), one.getValue());
        }
        return json;
    }

    public static Map<String, String> read(CanonicalJson json) {
        Map<String, String> values = new TreeMap<>();
        json.fields().keySet().forEach(name -> values.put(name, json.text(name)));
        return Collections.unmodifiableMap(values);
    }

    public static Map<String, String> read(@Nullable String column) {
        return column == null ? Map.of() : read(CanonicalJson.parse(column.getBytes(StandardCharsets.UTF_8)));
    }
}
