package com.jitrace.app.web.console.input;

import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.text.Language;
import java.util.List;
import java.util.stream.Stream;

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
        if (typed.length() > CHARACTERS_MAX) {
            return List.of();
        }
        Language language = InputComponentTranslations.current().language();
        return Stream.concat(
                        Regions.proposals(typed.strip(), language).stream().map(Regions.Choice::code),
                        AdministrativeDivisions.proposals(typed).stream())
                .distinct()
                .map(area -> AreaHierarchy.asTyped(area, language))
                .toList();
    }
}
