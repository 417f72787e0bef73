package com.jitrace.app.passport.version;

import com.jitrace.app.sync.document.CanonicalValueJson;
import com.jitrace.chain.entry.CanonicalJson;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * What one write said about one model, lot or item.
 *
 * @param header public; it has the commitment of each access group
 * @param openings only those of the audience for which it was read
 */
public record PassportVersion(
        String subject,
        CanonicalJson header,
        PassportSchema schema,
        List<PassportAccessGroupValues> openings,
        Anchor anchor) {
    /**
     * The header's place in the tree whose root is on the chain.
     *
     * @param path RFC 6962 inclusion path in base64
     * @param leaf the index of the entry in the log; empty until it is final
     */
    public record Anchor(int index, int size, String path, Optional<Long> leaf) {}

    /** Milliseconds since 1970; it names the version among those of its product. */
    public long writtenAt() {
        return header.whole("at");
    }

    public boolean archived() {
        return header.text("status").equals("archived");
    }

    public Map<String, String> values() {
        Map<String, String> values = new TreeMap<>();
        openings.forEach(opening -> values.putAll(CanonicalValueJson.read(opening.values())));
        return values;
    }

    /** Later layers replace the values of earlier ones. */
    public static Map<String, String> overlay(List<PassportVersion> layers) {
        Map<String, String> values = new TreeMap<>();
        layers.forEach(layer -> values.putAll(layer.values()));
        return values;
    }
}
