package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.Wording;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.text.Texts;
import com.jitrace.spi.ConsumerPanel;
import com.jitrace.spi.IndustryPack;
import com.jitrace.spi.PackTexts;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The details that a brand adds to an item's page: the parts inside, the panels of industry packs, and the vendors. */
public final class DetailsSection {
    private final Verdict verdict;
    private final Texts text;
    private final Wording wording;
    private final List<IndustryPack> packs;

    DetailsSection(Verdict verdict, Texts text, Wording wording, List<IndustryPack> packs) {
        this.verdict = verdict;
        this.text = text;
        this.wording = wording;
        this.packs = packs;
    }

    /**
     * Pieces of one part number inside the item.
     *
     * @param warning about a recall or hold, or ""
     */
    public record Part(String name, String words, String warning) {}

    /** The panel of an industry pack. */
    public record Panel(String facelet, String stylesheet, Map<String, String> attributes, Map<String, String> msg) {}

    /** An authorised vendor with its place. */
    public record Seller(String name, String where, String link) {}

    /** The parts that the brand shows to everyone. */
    public List<Part> inside() {
        return verdict.inside().stream()
                .map(part -> new Part(part.name(), wording.inside(part), wording.warning(part)))
                .toList();
    }

    public List<Panel> panels() {
        Map<String, String> attributes =
                verdict.product().map(ProductData::attributes).orElse(Map.of());
        return packs.stream()
                .flatMap(pack -> pack.consumerPanel().map(panel -> panel(pack, panel, attributes)).stream())
                .filter(panel -> !panel.attributes().isEmpty())
                .toList();
    }

    private Panel panel(IndustryPack pack, ConsumerPanel panel, Map<String, String> attributes) {
        String prefix = pack.id() + ".";
        Map<String, String> ofPack = attributes.entrySet().stream()
                .filter(named -> named.getKey().startsWith(prefix))
                .collect(Collectors.toMap(named -> named.getKey().substring(prefix.length()), Map.Entry::getValue));
        PackTexts texts = PackTexts.of(pack, text.language().locale());
        return new Panel(panel.facelet(), panel.stylesheet(), texts.panelValues(panel, ofPack), texts.all());
    }

    public List<Seller> sellers() {
        return verdict.product().map(ProductData::vendors).orElse(List.of()).stream()
                .map(vendor -> new Seller(
                        vendor.name(),
                        vendor.isNationwide()
                                ? text.say("page.online-shop", Regions.countryName(vendor.region(), text.language()))
                                : Regions.withCity(vendor.city(), vendor.region(), text.language()),
                        vendor.link()))
                .toList();
    }
}
