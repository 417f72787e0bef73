package com.jitrace.demo;

import com.jitrace.app.extension.PackDescription;
import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.goods.catalogue.ProductForm;
import com.jitrace.app.goods.catalogue.ProductService;
import com.jitrace.app.goods.lot.LotForm;
import com.jitrace.app.goods.lot.LotService;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.passport.writing.PassportResult;
import com.jitrace.app.passport.writing.PassportService;
import com.jitrace.app.table.SaveResult;
import com.jitrace.spi.Example;
import com.jitrace.spi.Values;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Stores a pack's example as a product with a lot, and with a passport if the pack has one. */
@ApplicationScoped
class DemoExampleProducts {
    static final String LOT = "L1";

    private final ProductService productService;
    private final ProductCatalogue productCatalogue;
    private final LotService lotService;
    private final PassportService passportService;
    private final Clock clock;

    @Inject
    DemoExampleProducts(
            ProductService productService,
            ProductCatalogue productCatalogue,
            LotService lotService,
            PassportService passportService,
            Clock clock) {
        this.productService = productService;
        this.productCatalogue = productCatalogue;
        this.lotService = lotService;
        this.passportService = passportService;
        this.clock = clock;
    }

    /** Returns the product's id. */
    ProductId store(Organisation brand, PackDescription pack, Example example, DemoGoodsJourney.ChainWait done) {
        List<Product> known = productCatalogue.all(brand.id());
        String gtin = known.stream()
                .filter(product -> product.name().equals(example.name())
                        && pack.concerns(product.sheet().attributes()))
                .map(Product::gtin)
                .findFirst()
                .orElseGet(() -> freeGtin(brand, known));
        ProductService.Import taken = productService.take(new ProductForm(
                gtin,
                example.name(),
                "An invented product of the demo.",
                named(pack, example.product()),
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of()));
        if (!(taken instanceof ProductService.Described described)) {
            throw new IllegalStateException("the product was not taken: " + taken);
        }
        if (described.outboxId() > 0) {
            done.untilFinal(brand.id(), described.outboxId());
        }
        LocalDate today = LocalDate.ofInstant(clock.instant(), ZoneOffset.UTC);
        Map<String, String> values = new HashMap<>(named(pack, example.lot()));
        values.put(LotForm.MADE, today.toString());
        values.put(LotForm.EXPIRES, today.plusYears(2).toString());
        if (lotService.save(new LotForm(gtin, LOT, values)) instanceof SaveResult.NotStored refused) {
            throw new IllegalStateException("the lot was not taken: " + refused);
        }
        if (passportService.types().stream().anyMatch(type -> type.pack().id().equals(pack.id()))
                && passportService.writeExample(pack.id(), gtin) instanceof PassportResult.NotWritten refused) {
            throw new IllegalStateException("the passport was not written: " + refused);
        }
        return productCatalogue.withGtin(brand.id(), gtin).orElseThrow().id();
    }

    static Map<String, String> named(PackDescription pack, Values values) {
        return values.byId().entrySet().stream()
                .collect(Collectors.toMap(value -> pack.qualified(value.getKey()), Map.Entry::getValue));
    }

    /** Counts up from the brand's prefix of seven digits; one number in ten has the right check digit. */
    private static String freeGtin(Organisation brand, List<Product> known) {
        return IntStream.range(100_000, 1_000_000)
                .mapToObj(number -> "0" + brand.prefixes() + number)
                .filter(gtin -> Gtin.read(gtin).isPresent()
                        && known.stream().map(Product::gtin).noneMatch(gtin::equals))
                .findFirst()
                .orElseThrow();
    }
}
