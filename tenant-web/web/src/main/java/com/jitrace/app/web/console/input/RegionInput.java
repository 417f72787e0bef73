package com.jitrace.app.web.console.input;

import com.jitrace.app.geo.Regions;
import java.util.List;

/** The tag {@code j:region}. It also takes a text that it has not suggested, which the use case then reads. */
public class RegionInput extends SuggestingInput {
    private static final int CHARACTERS_MAX = 120;

    public RegionInput() {
        setMaxlength(CHARACTERS_MAX);
        setAutoHighlight(false);
        setShowEmptyMessage(false);
    }

    @Override
    public List<String> suggest(String typed) {
        return typed.length() > CHARACTERS_MAX
                ? List.of()
                : Regions.proposals(typed.strip(), InputTexts.current().language()).stream()
                        .map(region -> region.code() + " · " + region.name())
                        .toList();
    }
}
