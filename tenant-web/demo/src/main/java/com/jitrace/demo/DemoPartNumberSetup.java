package com.jitrace.demo;

import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.goods.catalogue.ProductService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.supply.assembly.BillOfMaterialService;
import com.jitrace.app.supply.assembly.BillOfMaterialView;
import com.jitrace.app.supply.part.SpecificationService;
import com.jitrace.app.supply.part.TracingMode;
import com.jitrace.app.supply.specification.NominalValue;
import com.jitrace.app.supply.specification.Specification;
import com.jitrace.app.supply.specification.SpecificationCharacteristic;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;

/** Creates the demo brand's part numbers: the length of a cork, the suppliers and their allotments, and the bill of material of a magnum. */
@ApplicationScoped
public class DemoPartNumberSetup {
    private static final String BOTTLE_GTIN = "09506000134383";
    private static final String CORK_GTIN = "09506000134390";
    private static final String MAGNUM_GTIN = "09506000134406";

    /** Ids of the products. */
    record Products(ProductId bottle, ProductId cork, ProductId magnum) {}

    private final ProductService productService;
    private final ProductCatalogue productCatalogue;
    private final SpecificationService specificationService;
    private final BillOfMaterialService billOfMaterialService;
    private final DemoAllotments allotments;

    @Inject
    DemoPartNumberSetup(
            ProductService productService,
            ProductCatalogue productCatalogue,
            SpecificationService specificationService,
            BillOfMaterialService billOfMaterialService,
            DemoAllotments allotments) {
        this.productService = productService;
        this.productCatalogue = productCatalogue;
        this.specificationService = specificationService;
        this.billOfMaterialService = billOfMaterialService;
        this.allotments = allotments;
    }

    /** @param supplier the party that makes bottles and corks */
    Products draw(DemoGoodsJourney.Cast cast, PartyId supplier, DemoGoodsJourney.ChainWait done) {
        if (productService.take(DemoResources.text("cellar.csv")) instanceof ProductService.Described described
                && described.outboxId() > 0) {
            done.untilFinal(cast.brand(), described.outboxId());
        }
        Products products = new Products(id(cast, BOTTLE_GTIN), id(cast, CORK_GTIN), id(cast, MAGNUM_GTIN));
        specificationService.specify(products.bottle(), TracingMode.PIECE, new Specification(List.of(), List.of()));
        specificationService.specify(
                products.cork(), TracingMode.PIECE, new Specification(List.of(length()), List.of()));
        allotments.grant(cast, supplier, products, done);
        if (billOfMaterialService
                        .find(products.magnum())
                        .map(BillOfMaterialView::version)
                        .orElse(0)
                == 0) {
            billOfMaterialService.save(
                    products.magnum(),
                    List.of(
                            new BillOfMaterialView.Line(products.bottle(), 1, TracingMode.PIECE, true),
                            new BillOfMaterialView.Line(products.cork(), 1, TracingMode.PIECE, true)));
        }
        return products;
    }

    private ProductId id(DemoGoodsJourney.Cast cast, String gtin) {
        return productCatalogue.all(cast.brand()).stream()
                .filter(product -> product.gtin().equals(gtin))
                .map(Product::id)
                .findFirst()
                .orElseThrow();
    }

    private static SpecificationCharacteristic length() {
        NominalValue target = new NominalValue.Number(
                new BigDecimal("49.0"), Optional.of(new BigDecimal("-0.7")), Optional.of(new BigDecimal("0.7")));
        return new SpecificationCharacteristic(
                DemoSupplierActions.LENGTH, DemoSupplierActions.MILLIMETRES, target, true, false);
    }
}
