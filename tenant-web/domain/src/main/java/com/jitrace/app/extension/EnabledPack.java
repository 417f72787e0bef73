package com.jitrace.app.extension;

import com.jitrace.spi.Values;
import java.util.Optional;

/**
 * A pack that is asked about a brand's goods: one that it has switched on, its own, or one whose stops still hold.
 *
 * @param stopOnFailure whether every step is refused when the pack fails to check it
 * @param onlyStops whether it takes no values and shows nothing but its stops, because it is off or the product has none of its fields
 */
public record EnabledPack(
        PackDescription pack,
        Values settings,
        boolean stopOnFailure,
        boolean onlyStops,
        Optional<BrandOwnRulePack> own) {
    public EnabledPack(PackDescription pack, Values settings, boolean stopOnFailure) {
        this(pack, settings, stopOnFailure, false, Optional.empty());
    }

    /** The fields and steps that take new values. */
    public PackDescription inputs() {
        return own.map(BrandOwnRulePack::inputs).orElse(pack);
    }
}
