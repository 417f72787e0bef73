package com.jitrace.app.goods.context;

import com.jitrace.app.extension.PackCaller;
import com.jitrace.app.extension.PackItemView;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.text.Language;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Asks a brand's packs what a product's printed label says. A label is whole or not given at all, because the law may ask for each part. */
@ApplicationScoped
public class ProductLabelTextReader {
    /** The GS1 prefixes 680, 681 and 690 to 699. */
    private static final Pattern OF_GS1_CHINA = Pattern.compile(".6(8[01]|9).*");

    private final Databases databases;
    private final ProductCatalogue productCatalogue;
    private final PackItemContextFactory packItemContextFactory;
    private final PackCaller packCaller;
    private final Clock clock;

    @Inject
    ProductLabelTextReader(
            Databases databases,
            ProductCatalogue productCatalogue,
            PackItemContextFactory packItemContextFactory,
            PackCaller packCaller,
            Clock clock) {
        this.databases = databases;
        this.productCatalogue = productCatalogue;
        this.packItemContextFactory = packItemContextFactory;
        this.packCaller = packCaller;
        this.clock = clock;
    }

    public boolean requiresQrCode(OrganisationId brand, String gtin) {
        return items(brand, gtin).stream().anyMatch(packCaller::requiresQrCode);
    }

    /** In Chinese for a GTIN from GS1 China, else in English; empty when a pack fails. */
    public Optional<List<String>> printedLines(OrganisationId brand, String gtin) {
        return printedLines(brand, gtin, Optional.empty());
    }

    /** The same in a design's language, if it has one. */
    public Optional<List<String>> printedLines(OrganisationId brand, String gtin, Optional<Language> chosen) {
        Language language = chosen.orElse(OF_GS1_CHINA.matcher(gtin).matches() ? Language.CHINESE : Language.ENGLISH);
        List<Optional<List<String>>> answers = items(brand, gtin).stream()
                .map(item -> packCaller.labelLines(item, language.locale()))
                .toList();
        return answers.contains(Optional.<List<String>>empty())
                ? Optional.empty()
                : Optional.of(answers.stream()
                        .flatMap(lines -> lines.orElseThrow().stream())
                        .toList());
    }

    private List<PackItemView> items(OrganisationId brand, String gtin) {
        Optional<Product> product = productCatalogue.withGtin(brand, gtin);
        return product.map(known -> databases.readOnly(
                        brand,
                        () -> packItemContextFactory.ofProduct(known.id(), gtin, known.sheet(), clock.instant())))
                .orElse(List.of());
    }
}
