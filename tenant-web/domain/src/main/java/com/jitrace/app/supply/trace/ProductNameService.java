package com.jitrace.app.supply.trace;

import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.goods.code.CodeLookup;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.ItemRunRepository;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Finds the names of products, of any brand, whose items the signed-in organisation may see. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK, Role.AUDITOR})
public class ProductNameService {
    private final Databases databases;
    private final CodeLookup codeLookup;
    private final ProductCatalogue productCatalogue;
    private final CurrentUser user;
    private final ItemRunRepository itemRunRepository;

    @Inject
    ProductNameService(
            Databases databases,
            CodeLookup codeLookup,
            ProductCatalogue productCatalogue,
            CurrentUser user,
            ItemRunRepository itemRunRepository) {
        this.databases = databases;
        this.codeLookup = codeLookup;
        this.productCatalogue = productCatalogue;
        this.user = user;
        this.itemRunRepository = itemRunRepository;
    }

    /** The name of a batch's product; empty when this organisation may not see any of its items. */
    public Optional<String> find(BatchRef ref) {
        OrganisationId self = user.required().organisation();
        boolean told = databases.inTransaction(self, () -> itemRunRepository.knowsItemsOf(ref));
        return told
                ? codeLookup
                        .findBatch(ref)
                        .flatMap(item -> productCatalogue.find(item.brand(), item.productId()))
                        .map(Product::name)
                : Optional.empty();
    }
}
