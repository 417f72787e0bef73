package com.jitrace.app.goods.outcome;

import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.text.Texts;
import java.util.List;
import java.util.stream.Collectors;

/**
 * An authorisation that fits an act but for its place.
 *
 * @param region the one that was named, or ""
 * @param allowed the areas in which the act is authorised
 */
public record UnauthorisedRegion(String region, List<String> allowed) {
    private static final int NAMED_MAX = 12;

    /** For a sentence whose language is not known yet. */
    public String allowedCodes() {
        return String.join(", ", allowed);
    }

    /** The same with the cities and counties of a territory in place of their regions. */
    public UnauthorisedRegion narrowedTo(List<String> territory) {
        return new UnauthorisedRegion(
                region,
                allowed.stream()
                        .flatMap(area -> partsOf(area, territory).stream())
                        .distinct()
                        .toList());
    }

    private static List<String> partsOf(String area, List<String> territory) {
        List<String> parts = territory.stream()
                .filter(part -> AreaHierarchy.overlap(area, part))
                .toList();
        return !parts.isEmpty() && parts.stream().allMatch(AdministrativeDivisions::known) ? parts : List.of(area);
    }

    String sentence(Texts texts) {
        String named = allowed.stream()
                .limit(NAMED_MAX)
                .map(code -> Regions.name(code, texts.language()))
                .collect(Collectors.joining("; "));
        return texts.say(
                region.isEmpty() ? "capture.region-needed" : "capture.region-uncovered",
                allowed.size() > NAMED_MAX ? texts.say("insight.and-more", named, allowed.size() - NAMED_MAX) : named);
    }
}
