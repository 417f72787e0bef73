package com.jitrace.app.goods.catalogue;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.ImportRun;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.table.SaveResult;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/** Creates products that have no GTIN, such as a manufacturer's parts. Codes need a product's number, so each gets one for internal use. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class ProductWithoutGtinService {
    private final UnitOfWork unitOfWork;
    private final ProductService productService;
    private final ProductCatalogue productCatalogue;
    private final RandomGenerator random;

    @Inject
    ProductWithoutGtinService(
            UnitOfWork unitOfWork,
            ProductService productService,
            ProductCatalogue productCatalogue,
            RandomGenerator random) {
        this.unitOfWork = unitOfWork;
        this.productService = productService;
        this.productCatalogue = productCatalogue;
        this.random = random;
    }

    /**
     * The outcome has the product's id.
     *
     * @param sku the brand's own number for it, such as that of its drawing; or ""
     */
    public SaveResult create(String name, String sku) {
        OrganisationId brand = unitOfWork.user().organisation();
        Gtin gtin = Stream.generate(() -> Gtin.internal(random))
                .filter(one -> productCatalogue.withGtin(brand, one.value()).isEmpty())
                .findFirst()
                .orElseThrow();
        ProductForm form = new ProductForm(gtin.value(), name, "", Map.of(), List.of(), List.of(), List.of());
        List<FieldFault> faults = Stream.concat(
                        form.problems(attributes -> List.of()).stream(),
                        productCatalogue.skuFault(brand, gtin.value(), sku.strip()).stream())
                .toList();
        SaveResult outcome = faults.isEmpty()
                ? productService.store(
                        List.of(new CatalogueFile.Row(
                                0, gtin, form.sheet(Map.of(), Map.of()), sku.strip(), "", List.of())),
                        ImportRun.DIRECT)
                : new SaveResult.NotStored(faults);
        return outcome instanceof SaveResult.Stored stored
                ? new SaveResult.Stored(
                        List.of(productCatalogue
                                .withGtin(brand, gtin.value())
                                .orElseThrow()
                                .id()
                                .value()),
                        1,
                        0,
                        stored.submissions())
                : outcome;
    }
}
