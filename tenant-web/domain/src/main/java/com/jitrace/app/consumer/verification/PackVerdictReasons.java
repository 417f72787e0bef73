package com.jitrace.app.consumer.verification;

import com.jitrace.app.consumer.pagefact.PublishedItemFact;
import com.jitrace.app.extension.PackFinding;
import com.jitrace.app.extension.PackItemView;
import java.util.List;

/**
 * What the brand's industry packs say beside a verdict. It is the brand's and its partners' word; the verdict's proof does not cover it.
 *
 * @param items as the packs were asked
 * @param findings the most serious first
 * @param facts the step values and files that the brand shows, which the proof does cover
 */
public record PackVerdictReasons(List<PackItemView> items, List<PackFinding> findings, List<PublishedItemFact> facts) {
    public static final PackVerdictReasons NONE = new PackVerdictReasons(List.of(), List.of(), List.of());

    boolean adviseAgainst() {
        return findings.stream().anyMatch(PackFinding::stops);
    }
}
