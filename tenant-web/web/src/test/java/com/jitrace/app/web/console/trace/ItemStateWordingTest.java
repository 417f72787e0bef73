package com.jitrace.app.web.console.trace;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.supply.trace.ItemStateCounts.Standing;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import java.util.List;
import org.junit.jupiter.api.Test;

class ItemStateWordingTest {
    private static final List<Standing> BATCH = List.of(
            new Standing("issued", PartyId.NONE, PartyId.NONE, "", 1400),
            new Standing("released", new PartyId("n"), PartyId.NONE, "DE-HH", 60),
            new Standing("released", new PartyId("n"), PartyId.NONE, "DE-BY", 35),
            new Standing("sold", new PartyId("n"), PartyId.NONE, "DE-HH", 3),
            new Standing("sold", new PartyId("n"), PartyId.NONE, "DE-BY", 2),
            new Standing("released", new PartyId("w"), new PartyId("n"), "", 1));

    @Test
    void everyItemIsCountedWhereItBelongs() {
        assertThat(words(Language.ENGLISH))
                .isEqualTo("5 sold (DE-HH 3, DE-BY 2), 1,400 not released, 95 at Nordlicht, 1 on the way to Nordlicht");
        assertThat(words(Language.CHINESE))
                .isEqualTo("5件已售出（DE-HH3，DE-BY2），1,400件尚未激活，95件在Nordlicht处，1件在发往Nordlicht途中");
    }

    private static String words(Language language) {
        return ItemStateWording.sentence(
                BATCH, Texts.in(language)::say, party -> party.isEmpty() ? "" : "Nordlicht", region -> region);
    }
}
