package com.jitrace.app.extension;

import java.util.Map;

/**
 * What a brand has decided about a pack.
 *
 * @param settings by {@code pack.setting}
 */
public record BrandPackSettings(String pack, boolean enabled, Map<String, String> settings, boolean stopOnFailure) {
    public BrandPackSettings switched(boolean on) {
        return new BrandPackSettings(pack, on, settings, stopOnFailure);
    }
}
