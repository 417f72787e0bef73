package com.jitrace.app.goods.outcome;

import com.jitrace.app.geo.Regions;
import com.jitrace.app.text.Texts;
import java.util.List;
import java.util.stream.Collectors;

/**
 * An authorisation that fits an act but for its place.
 *
 * @param region the one that was named, or ""
 * @param allowed the ISO 3166 countries and regions in which the act is authorised
 */
public record UnauthorisedRegion(String region, List<String> allowed) {
    private static final int NAMED_MAX = 12;

    /** For a sentence whose language is not known yet. */
    public String allowedCodes() {
        return String.join(", ", allowed);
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
