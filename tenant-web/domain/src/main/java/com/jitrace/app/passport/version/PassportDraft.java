package com.jitrace.app.passport.version;

import com.jitrace.app.passport.subject.PassportGranularity;
import com.jitrace.app.sync.document.CanonicalValueJson;
import java.util.Map;

/**
 * Changes of a passport that only its brand sees. A model, lot or item has at most one.
 *
 * @param subject its key
 * @param changes JSON
 */
public record PassportDraft(
        String subject,
        String product,
        String gtin,
        PassportGranularity granularity,
        String qualifier,
        String pack,
        String changes,
        long savedAt) {
    /** By field, as they were typed; an empty one removes the published value. */
    public Map<String, String> values() {
        return CanonicalValueJson.read(changes);
    }
}
