package com.jitrace.app.governance.territory;

import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.AreaListInput;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.geo.UnresolvedPlaceInput;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.text.Texts;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A territory as it was typed into a form, a file or a request.
 *
 * @param areas countries, regions and divisions, or only "*"
 * @param faults one for each name that means no place, or several
 */
public record TerritoryInput(Set<String> areas, List<FieldFault> faults) {
    private static final int CHOICES_SHOWN_MAX = 8;

    /** @param field the name of the text in faults */
    public static TerritoryInput read(String field, String text) {
        AreaListInput typed = AreaListInput.read(text);
        return new TerritoryInput(
                typed.codes(),
                typed.unread().stream().map(name -> fault(field, name)).toList());
    }

    private static FieldFault fault(String field, String name) {
        List<String> choices = new UnresolvedPlaceInput(name, "", "")
                .choices().stream().limit(CHOICES_SHOWN_MAX).toList();
        if (choices.isEmpty()) {
            return FieldFault.of(field, "tiers.place-bad", name);
        }
        String key = AreaListInput.areaAround(name).isPresent()
                ? "territory.too-small"
                : choices.size() == 1 ? "territory.partly-read" : "territory.unclear";
        return FieldFault.worded(field, "tiers.place-bad", texts -> texts.say(key, name, names(choices, texts)))
                .withValue(name);
    }

    private static String names(List<String> areas, Texts texts) {
        return areas.stream()
                .map(area -> Regions.name(area, texts.language()))
                .collect(Collectors.joining(texts.say("territory.separator")));
    }

    /** Whether nothing was typed. */
    public boolean isBlank() {
        return areas.isEmpty() && faults.isEmpty();
    }

    /** What an authorisation names for these areas: ISO 3166 countries and regions, sorted, or "*". The chain takes no division. */
    public static List<String> regionsOf(Collection<String> areas) {
        return areas.stream()
                .flatMap(area -> AreaHierarchy.regions(area).stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** Whether each of its areas lies in one of these. A radius counts by its town, unless it must lie in divisions. */
    public boolean liesIn(Collection<String> outer) {
        return areas.stream()
                .allMatch(area -> outer.stream()
                        .anyMatch(one -> AreaHierarchy.contains(
                                one, AdministrativeDivisions.known(one) ? area : AreaHierarchy.region(area))));
    }
}
