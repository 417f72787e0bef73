package com.jitrace.app.web.console.catalogue;

import com.jitrace.spi.IndustryPack;
import com.jitrace.spi.PackTexts;
import java.util.List;
import java.util.Locale;

/** The fields that one industry pack adds to a product. */
public record PackForm(String name, List<AttributeForm> attributes) {
    /** Packs without attributes are left out. */
    static List<PackForm> all(List<IndustryPack> packs, Locale language) {
        return packs.stream()
                .filter(pack -> !pack.attributes().isEmpty())
                .map(pack -> of(pack, PackTexts.of(pack, language)))
                .toList();
    }

    private static PackForm of(IndustryPack pack, PackTexts texts) {
        return new PackForm(
                texts.name(),
                pack.attributes().stream()
                        .map(attribute -> AttributeForm.of(pack, attribute, texts))
                        .toList());
    }
}
