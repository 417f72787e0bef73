package com.jitrace.app.extension;

import java.util.Map;

/**
 * What a brand has decided about a pack.
 *
 * @param settings by {@code pack.setting}
 * @param stopOnFailure whether every step is refused that the pack fails to check, and not only those that take goods onward
 * @param goodsReleased whether two administrators have freed the goods with its steps from its stops, since it was switched off
 */
public record BrandPackSettings(
        String pack, boolean enabled, Map<String, String> settings, boolean stopOnFailure, boolean goodsReleased) {

    public BrandPackSettings(String pack, boolean enabled, Map<String, String> settings, boolean stopOnFailure) {
        this(pack, enabled, settings, stopOnFailure, false);
    }

    public BrandPackSettings switched(boolean on) {
        return new BrandPackSettings(pack, on, settings, stopOnFailure, goodsReleased && !on);
    }
}
