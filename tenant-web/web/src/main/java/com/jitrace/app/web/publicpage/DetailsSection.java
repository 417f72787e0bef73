package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.verification.AuthorisedShopFinder;
import com.jitrace.app.consumer.verification.PackPageContent;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictWording;
import com.jitrace.app.extension.PackDescription;
import com.jitrace.app.extension.PackField;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.goods.catalogue.ProductTexts;
import com.jitrace.app.organisation.site.Site;
import com.jitrace.app.text.Texts;
import com.jitrace.spi.PackTexts;
import com.jitrace.spi.ProductAttribute;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** The details that a brand adds to an item's page: the parts inside, later changes, and the vendors. */
public final class DetailsSection {
    private final Verdict verdict;
    private final Texts text;
    private final VerdictWording wording;
    private final List<PackDescription> packs;
    private final AuthorisedShopFinder.Shops shops;

    DetailsSection(
            Verdict verdict,
            Texts text,
            VerdictWording wording,
            PackPageContent content,
            AuthorisedShopFinder.Shops shops) {
        this.shops = shops;
        this.verdict = verdict;
        this.text = text;
        this.wording = wording;
        this.packs = content.packs();
    }

    /**
     * Pieces of one part number inside the item.
     *
     * @param warning about a recall or hold, or ""
     */
    public record Part(String name, String words, String warning) {}

    /** An authorised vendor with its place. */
    public record Seller(String name, String where, String link) {}

    /** The parts that the brand shows to everyone. */
    public List<Part> inside() {
        return verdict.inside().stream()
                .map(part -> new Part(part.name(), wording.inside(part), wording.warning(part)))
                .toList();
    }

    /** What the brand has replaced in the product's data since the item's release, with the present values. */
    public List<ItemPage.Fact> corrections() {
        return verdict.label()
                .asReleased()
                .flatMap(then -> verdict.product().map(now -> corrections(then.published(), now.published())))
                .orElse(List.of());
    }

    private List<ItemPage.Fact> corrections(ProductData then, ProductData now) {
        List<ItemPage.Fact> facts = new ArrayList<>();
        ProductTexts before = then.words(text);
        ProductTexts after = now.words(text);
        addIfChanged(facts, text.say("fact.product"), before.name(), after.name());
        addIfChanged(facts, text.say("product.field.description"), before.description(), after.description());
        for (PackDescription pack : packs) {
            PackTexts texts = pack.texts(text.language().locale());
            for (ProductAttribute attribute : pack.productAttributes()) {
                String key = pack.id() + "." + attribute.id();
                Function<ProductData, String> shown =
                        data -> Optional.ofNullable(data.attributes().get(key))
                                .map(value -> new PackField(pack, attribute).format(value, texts.language()))
                                .orElse("");
                addIfChanged(facts, texts.label(attribute), shown.apply(then), shown.apply(now));
            }
        }
        return facts;
    }

    private void addIfChanged(List<ItemPage.Fact> facts, String label, String before, String after) {
        if (!before.equals(after)) {
            facts.add(new ItemPage.Fact(label, after.isEmpty() ? text.say("page.changed.removed") : after));
        }
    }

    /** The vendors that the product names, and then the authorised shops. */
    public List<Seller> sellers() {
        return Stream.concat(
                        verdict.product().map(ProductData::vendors).orElse(List.of()).stream()
                                .map(vendor -> seller(
                                        vendor.name(),
                                        vendor.isNationwide(),
                                        vendor.region(),
                                        vendor.city(),
                                        vendor.link())),
                        shops.first().stream()
                                .map(shop -> seller(
                                        shop.name(),
                                        shop.kind() == Site.Kind.ONLINE_SHOP,
                                        shop.region(),
                                        shop.city(),
                                        shop.link())))
                .distinct()
                .toList();
    }

    private Seller seller(String name, boolean online, String region, String city, String link) {
        return new Seller(
                name,
                online
                        ? text.say("page.online-shop", Regions.countryName(region.substring(0, 2), text.language()))
                        : Regions.withCity(city, region, text.language()),
                link);
    }

    public boolean isMoreShops() {
        return shops.more();
    }
}
