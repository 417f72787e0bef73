package com.jitrace.app.insight.industry;

import com.jitrace.app.extension.BrandPacks;
import com.jitrace.app.extension.EnabledPack;
import com.jitrace.app.extension.PackDescription;
import com.jitrace.app.text.Language;
import com.jitrace.spi.Report;
import java.util.List;
import java.util.Optional;

/** A report of a pack that a brand has switched on. */
public record IndustryPackReport(PackDescription pack, Report report) {
    public static List<IndustryPackReport> all(BrandPacks packs) {
        return packs.enabled().stream()
                .map(EnabledPack::pack)
                .flatMap(pack -> pack.reports().stream().map(report -> new IndustryPackReport(pack, report)))
                .toList();
    }

    public static Optional<IndustryPackReport> find(BrandPacks packs, String name) {
        return all(packs).stream().filter(one -> one.name().equals(name)).findFirst();
    }

    /** {@code pack.report} */
    public String name() {
        return pack.qualified(report.id());
    }

    public String title(Language language) {
        return pack.text(report.titleKey()).in(language);
    }
}
