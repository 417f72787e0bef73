package com.jitrace.app.organisation.importing;

import com.jitrace.app.table.NamedColumnChoices;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Json;
import java.util.Map;

/** What a form or request says beside its file, such as the act or the place. */
public record ImportOptions(CanonicalJson json) {
    public static final ImportOptions NONE = new ImportOptions(CanonicalJson.EMPTY);
    /** The flag that skips rows with faults. */
    public static final String LEAVE_OUT = "leaveOut";

    /** The code page that is proposed to a person when the file and earlier ones leave it open. */
    public static final String USUAL_CHARSET = "usualCharset";

    static final String CHARSET = "charset";

    private static final int VALUE_CHARACTERS_MAX = 1_000;

    public static ImportOptions of(String name, String value) {
        return NONE.with(name, value);
    }

    public ImportOptions with(String name, String value) {
        return new ImportOptions(json.with(name, value.substring(0, Math.min(value.length(), VALUE_CHARACTERS_MAX))));
    }

    public ImportOptions with(String flag, boolean set) {
        return new ImportOptions(json.with(flag, set ? 1 : 0));
    }

    ImportOptions withCharsetOf(NamedColumnChoices named) {
        return named.charset().isEmpty() ? this : with(CHARSET, named.charset());
    }

    ImportOptions and(ImportOptions later) {
        CanonicalJson all = json;
        for (Map.Entry<String, Json> option : later.json.fields().entrySet()) {
            all = all.with(option.getKey(), option.getValue());
        }
        return new ImportOptions(all);
    }

    /** The code page that was chosen for the file, or "". */
    public String charset() {
        return text(CHARSET);
    }

    /** Returns "" if the option was not given. */
    public String text(String name) {
        return json.optionalText(name).orElse("");
    }

    public boolean isSet(String flag) {
        return json.optionalWhole(flag).orElse(0L) == 1;
    }
}
