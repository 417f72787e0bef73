package com.jitrace.app.extension;

import java.util.Map;

/**
 * What a brand has decided about a pack.
 *
 * @param settings by {@code pack.setting}
 */
public record PackChoice(String pack, boolean enabled, Map<String, String> settings, boolean stopOnFailure) {
    public PackChoice switched(boolean on) {
        return new PackChoice(pack, on, settings, stopOnFailure);
    }
}
