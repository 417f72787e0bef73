package com.jitrace.app.goods.context;

import com.jitrace.app.extension.PackCaller;
import com.jitrace.app.extension.PackItemView;
import com.jitrace.app.extension.PackPageSection;
import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.goods.catalogue.ProductDataVersion;
import com.jitrace.app.goods.catalogue.ProductVersionRepository;
import com.jitrace.app.goods.context.ElectronicLabelAddress.Selector;
import com.jitrace.app.goods.translation.BrandTextTranslationRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.release.ReleasedItemQueries;
import com.jitrace.app.text.Texts;
import com.jitrace.spi.PackTexts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the electronic label of a vintage or lot. A product keeps its GTIN when its recipe changes, so a label comes from the version that described those goods. */
@ApplicationScoped
public class ElectronicLabelFinder {
    /**
     * The label of one vintage or recipe.
     *
     * @param since the day on which the product first had these values
     * @param languages all in which it can be read
     * @param failed whether a pack has failed; a label is whole or not given at all, because the law may ask for each part
     */
    public record Edition(
            ElectronicLabelAddress address,
            String product,
            LocalDate since,
            List<PackPageSection> sections,
            List<Locale> languages,
            boolean failed) {
        public String name(Texts text) {
            return address.by() == Selector.VINTAGE
                    ? text.say("e-label.vintage", address.value())
                    : text.say("e-label.since", address.value(), text.day(since));
        }

        private boolean isSameAs(Edition other) {
            return address.equals(other.address)
                    || (address.by() == Selector.VERSION
                            && other.address.by() == Selector.VERSION
                            && sections.equals(other.sections));
        }
    }

    /**
     * @param meant empty if the address fits several, or none
     * @param all newest first; none for a product without electronic labels
     */
    public record Editions(ElectronicLabelAddress asked, Optional<Edition> meant, List<Edition> all) {}

    private final Databases databases;
    private final ProductCatalogue productCatalogue;
    private final PackItemContextFactory packItemContextFactory;
    private final PackContextCache packContextCache;
    private final PackCaller packCaller;
    private final BrandTextTranslationRepository brandTextTranslationRepository;
    private final Clock clock;
    private final ProductVersionRepository productVersionRepository;
    private final ReleasedItemQueries releasedItemQueries;

    @Inject
    ElectronicLabelFinder(
            Databases databases,
            ProductCatalogue productCatalogue,
            PackItemContextFactory packItemContextFactory,
            PackContextCache packContextCache,
            PackCaller packCaller,
            BrandTextTranslationRepository brandTextTranslationRepository,
            Clock clock,
            ProductVersionRepository productVersionRepository,
            ReleasedItemQueries releasedItemQueries) {
        this.databases = databases;
        this.productCatalogue = productCatalogue;
        this.packItemContextFactory = packItemContextFactory;
        this.packContextCache = packContextCache;
        this.packCaller = packCaller;
        this.brandTextTranslationRepository = brandTextTranslationRepository;
        this.clock = clock;
        this.productVersionRepository = productVersionRepository;
        this.releasedItemQueries = releasedItemQueries;
    }

    /** @param wanted the reader's languages, best first */
    public Editions find(OrganisationId brand, ElectronicLabelAddress asked, List<Locale> wanted) {
        return productCatalogue
                .withGtin(brand, asked.gtin())
                .map(product -> find(brand, product, asked, wanted))
                .orElse(new Editions(asked, Optional.empty(), List.of()));
    }

    private Editions find(OrganisationId brand, Product product, ElectronicLabelAddress asked, List<Locale> wanted) {
        List<Edition> all = new ArrayList<>();
        for (ProductDataVersion past :
                databases.readOnly(brand, () -> productVersionRepository.withDistinctAttributes(product.id()))) {
            edition(brand, product, past, wanted)
                    .filter(one -> all.stream().noneMatch(one::isSameAs))
                    .ifPresent(all::add);
        }
        Optional<Edition> meant = switch (asked.by()) {
            case PRODUCT -> all.stream().findFirst().filter(only -> all.size() == 1);
            case VINTAGE ->
                all.stream().filter(one -> one.address().equals(asked)).findFirst();
            case LOT, VERSION ->
                databases
                        .readOnly(brand, () -> sheet(product, asked))
                        .flatMap(past -> edition(brand, product, past, wanted))
                        .flatMap(then -> all.stream().filter(then::isSameAs).findFirst());
        };
        return new Editions(asked, meant, List.copyOf(all));
    }

    private Optional<ProductDataVersion> sheet(Product product, ElectronicLabelAddress asked) {
        if (asked.by() == Selector.VERSION) {
            return Optional.of(asked.value())
                    .filter(digits -> digits.matches("[0-9]{1,9}"))
                    .flatMap(digits -> productVersionRepository.sheetNumbered(product.id(), Integer.parseInt(digits)));
        }
        // nothing says which recipe a lot has until its first item is released
        return packContextCache
                .lot(product.id(), asked.value())
                .flatMap(lot -> releasedItemQueries.firstOfLot(lot.id()))
                .flatMap(time -> productVersionRepository.sheetAt(product.id(), time));
    }

    private Optional<Edition> edition(
            OrganisationId brand, Product product, ProductDataVersion past, List<Locale> wanted) {
        List<PackItemView> items = databases.readOnly(
                brand,
                () -> packItemContextFactory.ofProduct(product.id(), product.gtin(), past.sheet(), clock.instant()));
        List<Optional<List<PackPageSection>>> answers = items.stream()
                .map(item -> packCaller.electronicLabel(
                        item.translatedBy(values ->
                                databases.readOnly(brand, () -> brandTextTranslationRepository.cached(values))),
                        wanted))
                .toList();
        List<Optional<String>> vintages =
                items.stream().map(packCaller::labelVintage).toList();
        ElectronicLabelAddress address = vintages.stream()
                .flatMap(Optional::stream)
                .filter(vintage -> !vintage.isEmpty())
                .findFirst()
                .map(vintage -> new ElectronicLabelAddress(product.gtin(), Selector.VINTAGE, vintage))
                .orElse(new ElectronicLabelAddress(product.gtin(), Selector.VERSION, String.valueOf(past.version())));
        return Optional.of(new Edition(
                        address,
                        past.sheet()
                                .words(Texts.forTags(wanted.stream().map(Locale::toLanguageTag)))
                                .name(),
                        TimeZones.day(past.writtenAt(), ""),
                        answers.stream()
                                .flatMap(some -> some.orElse(List.of()).stream())
                                .toList(),
                        items.stream()
                                .flatMap(item -> item.pack().texts().stream())
                                .map(PackTexts::language)
                                .distinct()
                                .toList(),
                        Stream.concat(answers.stream(), vintages.stream()).anyMatch(Optional::isEmpty)))
                .filter(edition -> edition.failed() || !edition.sections().isEmpty());
    }
}
