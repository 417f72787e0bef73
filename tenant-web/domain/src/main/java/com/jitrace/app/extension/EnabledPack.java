package com.jitrace.app.extension;

import com.jitrace.spi.Values;
import java.util.Optional;

/**
 * A pack that a brand has switched on, or its own.
 *
 * @param stopOnFailure whether a step is refused when the pack fails to check it
 */
public record EnabledPack(
        PackDescription pack, Values settings, boolean stopOnFailure, Optional<BrandOwnRulePack> own) {
    public EnabledPack(PackDescription pack, Values settings, boolean stopOnFailure) {
        this(pack, settings, stopOnFailure, Optional.empty());
    }

    /** The fields and steps that take new values. */
    public PackDescription inputs() {
        return own.map(BrandOwnRulePack::inputs).orElse(pack);
    }
}
