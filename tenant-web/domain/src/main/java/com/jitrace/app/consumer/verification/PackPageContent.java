package com.jitrace.app.consumer.verification;

import com.jitrace.app.extension.PackDescription;
import com.jitrace.app.extension.PackPageSection;
import com.jitrace.app.goods.context.ElectronicLabelAddress;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What packs and the brand's own fields add to an item's page.
 *
 * @param packs those that the brand has not switched off
 * @param stepLabels of business steps, by the commitment to their values
 * @param passport the path of its passport's page
 * @param partPassports those of its shown parts, by their name
 */
public record PackPageContent(
        List<PackDescription> packs,
        List<PackPageSection> sections,
        Map<String, String> stepLabels,
        Optional<String> passport,
        Optional<ElectronicLabelAddress> electronicLabel,
        Map<String, List<String>> partPassports) {
    public PackPageContent(
            List<PackDescription> packs,
            List<PackPageSection> sections,
            Map<String, String> stepLabels,
            Optional<String> passport,
            Optional<ElectronicLabelAddress> electronicLabel) {
        this(packs, sections, stepLabels, passport, electronicLabel, Map.of());
    }

    public static final PackPageContent NONE =
            new PackPageContent(List.of(), List.of(), Map.of(), Optional.empty(), Optional.empty());

    public PackPageContent withPassports(Optional<String> path, Map<String, List<String>> ofParts) {
        return new PackPageContent(packs, sections, stepLabels, path, electronicLabel, ofParts);
    }
}
