package com.jitrace.app.start.demo;

import com.jitrace.app.goods.catalogue.Catalogue;
import com.jitrace.app.goods.catalogue.DescribingProducts;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.supply.assembly.Bill;
import com.jitrace.app.supply.assembly.DesigningProducts;
import com.jitrace.app.supply.part.Specifying;
import com.jitrace.app.supply.part.Tracing;
import com.jitrace.app.supply.specification.Characteristic;
import com.jitrace.app.supply.specification.NominalValue;
import com.jitrace.app.supply.specification.Specification;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/** Creates the demo brand's part numbers: the length of a cork, the suppliers and their allotments, and the bill of material of a magnum. */
@ApplicationScoped
public class DemoDesign {
    private static final String BOTTLE_GTIN = "09506000134383";
    private static final String CORK_GTIN = "09506000134390";
    private static final String MAGNUM_GTIN = "09506000134406";

    /** Ids of the products. */
    record Products(String bottle, String cork, String magnum) {}

    private final DescribingProducts describing;
    private final Catalogue catalogue;
    private final Specifying specifying;
    private final DesigningProducts designing;
    private final DemoAllotments allotments;

    @Inject
    DemoDesign(
            DescribingProducts describing,
            Catalogue catalogue,
            Specifying specifying,
            DesigningProducts designing,
            DemoAllotments allotments) {
        this.describing = describing;
        this.catalogue = catalogue;
        this.specifying = specifying;
        this.designing = designing;
        this.allotments = allotments;
    }

    /** @param supplier the party that makes bottles and corks */
    Products draw(DemoJourney.Cast cast, String supplier, DemoJourney.ChainWait done) {
        if (describing.take(DemoJourney.csv("cellar.csv")) instanceof DescribingProducts.Described described
                && described.outboxId() > 0) {
            done.untilFinal(cast.brand(), described.outboxId());
        }
        Products products = new Products(id(cast, BOTTLE_GTIN), id(cast, CORK_GTIN), id(cast, MAGNUM_GTIN));
        specifying.specify(products.bottle(), Tracing.PIECE, new Specification(List.of(), List.of()));
        specifying.specify(products.cork(), Tracing.PIECE, new Specification(List.of(length()), List.of()));
        allotments.grant(cast, supplier, products, done);
        if (designing.find(products.magnum()).map(Bill::version).orElse(0) == 0) {
            designing.save(
                    products.magnum(),
                    List.of(
                            new Bill.Line(products.bottle(), 1, Tracing.PIECE, true),
                            new Bill.Line(products.cork(), 1, Tracing.PIECE, true)));
        }
        return products;
    }

    private String id(DemoJourney.Cast cast, String gtin) {
        return catalogue.all(cast.brand()).stream()
                .filter(product -> product.gtin().equals(gtin))
                .map(Product::id)
                .findFirst()
                .orElseThrow();
    }

    private static Characteristic length() {
        NominalValue target = new NominalValue.Number(
                new BigDecimal("49.0"), Optional.of(new BigDecimal("-0.7")), Optional.of(new BigDecimal("0.7")));
        return new Characteristic(DemoSupply.LENGTH, DemoSupply.MILLIMETRES, target, true, false);
    }
}
