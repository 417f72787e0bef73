package com.jitrace.app.web.publicpage;

import com.jitrace.app.consumer.campaign.VoucherOffer;
import com.jitrace.app.consumer.page.BrandContent;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictWording;
import com.jitrace.app.geo.Regions;
import com.jitrace.app.goods.catalogue.BrandAppearance;
import com.jitrace.app.goods.catalogue.BrandPresentationService;
import com.jitrace.app.goods.catalogue.BrandText;
import com.jitrace.app.goods.catalogue.ProductData;
import com.jitrace.app.goods.catalogue.ProductMediaLink;
import com.jitrace.app.goods.catalogue.ProductWebLink;
import com.jitrace.app.goods.code.IssuedItem;
import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.publicpage.ItemPage.Fact;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The brand's part of an item's page, below the verdict. */
public final class ProductSection {
    private static final Set<String> LEAVES_THE_MAKER = Set.of("release", "commission");

    private final VerdictWording wording;
    private final BrandContent brand;

    ProductSection(VerdictWording wording, BrandContent brand) {
        this.wording = wording;
        this.brand = brand;
    }

    public BrandAppearance look() {
        return wording.warns() ? brand.look().besideWarning() : brand.look();
    }

    /** The tag of the product's translation that is shown; null for its first words, whose language is not known. */
    public @Nullable String language() {
        return wording.verdict()
                .productAsReleased()
                .flatMap(
                        sheet -> wording.text().pick(sheet.translations().keySet(), sheet.name() + sheet.description()))
                .orElse(null);
    }

    /** When and where the item left its maker; empty before that. */
    public List<Fact> origin() {
        Verdict verdict = wording.verdict();
        Texts text = wording.text();
        List<Fact> facts = new ArrayList<>();
        verdict.journey().stream()
                .filter(step -> LEAVES_THE_MAKER.contains(step.event().act()))
                .findFirst()
                .ifPresent(step -> {
                    facts.add(new Fact(text.say("origin.released"), wording.day(step.day())));
                    add(
                            facts,
                            "origin.place",
                            Regions.withCity(step.city(), step.event().region(), text.language()));
                    add(facts, "origin.lot", verdict.standing().lot());
                    LotDates days = verdict.label().days();
                    add(facts, "origin.made", days.made().map(wording::day).orElse(""));
                    add(
                            facts,
                            "origin.expires",
                            days.expires().map(wording::day).orElse(""));
                    add(
                            facts,
                            "origin.best-before",
                            days.bestBefore().map(wording::day).orElse(""));
                    facts.add(new Fact(text.say("origin.by"), wording.author(step)));
                });
        return facts;
    }

    private void add(List<Fact> facts, String label, String value) {
        if (!value.isEmpty()) {
            facts.add(new Fact(wording.text().say(label), value));
        }
    }

    /** None or one. Beside a warning it has only the way to customer care. */
    public List<BrandPresentationService.Shown> words() {
        return brand
                .words()
                .map(shown -> wording.warns()
                        ? new BrandPresentationService.Shown(
                                shown.language(),
                                new BrandText(
                                        "", shown.text().care(), shown.text().link()))
                        : shown)
                .filter(shown -> !shown.text().isEmpty())
                .stream()
                .toList();
    }

    /** None or one. */
    public List<VoucherOffer> offer() {
        return brand.offer().filter(any -> wording.earnsVoucher()).stream().toList();
    }

    /** None or one: that of a buyer who has registered the item first, although its page warns everybody else. */
    public List<VoucherOffer> ownersOffer() {
        return brand.offer().filter(any -> wording.warnsOnlyOfOwner()).stream().toList();
    }

    /** None or one: whichever the hidden code gives. */
    public List<VoucherOffer> offerForHiddenCode() {
        return brand.offer().stream().toList();
    }

    /** None or one. */
    public List<ProductMediaLink> video() {
        List<ProductMediaLink> videos = wording.verdict().product().map(ProductData::media).orElse(List.of()).stream()
                .filter(file -> file.kind().isVideo())
                .toList();
        return forReader(videos, ProductMediaLink::language).limit(1).toList();
    }

    public String address(ProductMediaLink video) {
        return video.address(wording.verdict().item().map(IssuedItem::ref).orElse(BatchRef.NONE));
    }

    /** Of each type, those in the reader's language. */
    public List<ProductWebLink> links() {
        return wording.verdict().product().map(ProductData::links).orElse(List.of()).stream()
                .collect(Collectors.groupingBy(ProductWebLink::type, LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .flatMap(ofType -> forReader(ofType, ProductWebLink::language))
                .toList();
    }

    /** All of them if none is in a language of the reader. */
    private <T> Stream<T> forReader(List<T> all, Function<T, String> language) {
        Optional<String> best = wording.text().pick(all.stream().map(language).toList());
        return all.stream().filter(one -> best.map(language.apply(one)::equals).orElse(true));
    }
}
