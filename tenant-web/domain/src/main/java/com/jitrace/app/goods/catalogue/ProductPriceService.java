package com.jitrace.app.goods.catalogue;

import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Currency;
import java.util.Optional;

/** Keeps the prices by which the signed-in brand's reports value its goods. All have one currency, so that they can be added. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class ProductPriceService {
    private final UnitOfWork unitOfWork;
    private final ProductRepository productRepository;
    private final ProductCatalogue productCatalogue;

    @Inject
    ProductPriceService(UnitOfWork unitOfWork, ProductRepository productRepository, ProductCatalogue productCatalogue) {
        this.unitOfWork = unitOfWork;
        this.productRepository = productRepository;
        this.productCatalogue = productCatalogue;
    }

    public Optional<Price> find(ProductId productId) {
        return unitOfWork.inTransaction(() -> productRepository.price(productId));
    }

    /** Empty until a product has a price. */
    public Optional<Currency> findCurrency() {
        return unitOfWork.inTransaction(() -> productRepository.currency(ProductId.NONE));
    }

    /** Sets or removes a price, unless it returns a fault. The fault's field is "product" for one that is not the brand's. */
    public Optional<FieldFault> set(ProductId productId, Optional<Price> price) {
        if (productCatalogue.find(unitOfWork.user().organisation(), productId).isEmpty()) {
            return Optional.of(FieldFault.of("product", "order.unknown-product"));
        } else if (price.filter(one -> !one.isValidForAnItem()).isPresent()) {
            return Optional.of(FieldFault.of("amount", "price.bad-amount", Price.AMOUNT_MAX));
        }
        return unitOfWork.inTransaction(() -> {
            Optional<FieldFault> fault = price.flatMap(one ->
                            productRepository.currency(productId).filter(others -> !others.equals(one.currency())))
                    .map(others -> FieldFault.of("currency", "price.other-currency", others.getCurrencyCode()));
            if (fault.isEmpty()) {
                productRepository.setPrice(productId, price);
            }
            return fault;
        });
    }
}
