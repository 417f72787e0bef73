package com.jitrace.demo;

import com.jitrace.app.goods.catalogue.Gtin;
import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.goods.catalogue.ProductForm;
import com.jitrace.app.goods.catalogue.ProductService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.supply.assembly.BillOfMaterialService;
import com.jitrace.app.supply.assembly.BillOfMaterialView;
import com.jitrace.app.supply.part.CodeAllotmentService;
import com.jitrace.app.supply.part.SpecificationService;
import com.jitrace.app.supply.part.TracingMode;
import com.jitrace.app.supply.specification.Specification;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Sets up the demo's brands that supply each other. Its methods work for the signed-in administrator. */
@ApplicationScoped
class DemoSupplyingBrands {
    private final ProductService productService;
    private final ProductCatalogue productCatalogue;
    private final SpecificationService specificationService;
    private final BillOfMaterialService billOfMaterialService;
    private final CodeAllotmentService codeAllotmentService;

    @Inject
    DemoSupplyingBrands(
            ProductService productService,
            ProductCatalogue productCatalogue,
            SpecificationService specificationService,
            BillOfMaterialService billOfMaterialService,
            CodeAllotmentService codeAllotmentService) {
        this.productService = productService;
        this.productCatalogue = productCatalogue;
        this.specificationService = specificationService;
        this.billOfMaterialService = billOfMaterialService;
        this.codeAllotmentService = codeAllotmentService;
    }

    /** @param number its own, from 1 to 9 */
    Product product(Organisation brand, int number, String name, DemoGoodsJourney.ChainWait done) {
        return product(brand, number, name, Map.of(), done);
    }

    Product product(
            Organisation brand, int number, String name, Map<String, String> values, DemoGoodsJourney.ChainWait done) {
        String gtin = gtin(brand, number);
        ProductForm form = new ProductForm(
                gtin,
                name,
                "An invented product of the demo.",
                values,
                List.of(),
                List.of(),
                List.of(),
                List.of(),
                List.of());
        if (productService.take(form) instanceof ProductService.Described described && described.outboxId() > 0) {
            done.untilFinal(brand.id(), described.outboxId());
        }
        return productCatalogue.withGtin(brand.id(), gtin).orElseThrow();
    }

    static String gtin(Organisation brand, int number) {
        return Gtin.withCheck("0" + brand.prefixes() + "0000" + number).value();
    }

    /** Makes a supplier's product the one part of the brand's own. */
    void buy(Organisation brand, PartyId supplier, Product bought, Product whole, DemoGoodsJourney.ChainWait done) {
        ProductId part = product(brand, 2, bought.name(), done).id();
        specificationService.specify(part, TracingMode.PIECE, new Specification(List.of(), List.of()));
        billOfMaterialService.save(whole.id(), List.of(new BillOfMaterialView.Line(part, 1, TracingMode.PIECE, true)));
        done.until(() -> codeAllotmentService.grant(
                        supplier,
                        part,
                        DemoAllotments.ALLOTTED_CODES,
                        Optional.of(List.of(bought.gtin())),
                        Optional.empty())
                instanceof CodeAllotmentService.Granted);
    }
}
