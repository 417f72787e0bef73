package com.jitrace.app.consumer.verification;

import com.jitrace.app.extension.PackDescription;
import com.jitrace.app.extension.ShownSection;
import com.jitrace.app.goods.context.LabelAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What packs and the brand's own fields add to an item's page.
 *
 * @param withPanels the packs whose facelet panels may be shown
 * @param stepLabels of business steps, by the commitment to their values
 * @param passport the path of its passport's page
 * @param partPassports those of its shown parts, by their name
 */
public record PackContent(
        List<PackDescription> withPanels,
        List<ShownSection> sections,
        Map<String, String> stepLabels,
        Optional<String> passport,
        Optional<LabelAddress> electronicLabel,
        Map<String, List<String>> partPassports) {
    public PackContent(
            List<PackDescription> withPanels,
            List<ShownSection> sections,
            Map<String, String> stepLabels,
            Optional<String> passport,
            Optional<LabelAddress> electronicLabel) {
        this(withPanels, sections, stepLabels, passport, electronicLabel, Map.of());
    }

    public static final PackContent NONE =
            new PackContent(List.of(), List.of(), Map.of(), Optional.empty(), Optional.empty());

    public PackContent withPassports(Optional<String> path, Map<String, List<String>> ofParts) {
        return new PackContent(withPanels, sections, stepLabels, path, electronicLabel, ofParts);
    }
}
