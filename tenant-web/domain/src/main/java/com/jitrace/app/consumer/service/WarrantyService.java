package com.jitrace.app.consumer.service;

import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Lets a brand set the warranty with which its products are sold from now on. */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class WarrantyService {
    static final int MONTHS_MAX = 600;
    static final int TERMS_CHARACTERS_MAX = 1_000;

    public record OfferedWarranty(ProductId product, String name, int months, String terms) {}

    private final UnitOfWork unitOfWork;

    private final WarrantyRepository warrantyRepository;
    private final ProductRepository productRepository;

    @Inject
    WarrantyService(UnitOfWork unitOfWork, WarrantyRepository warrantyRepository, ProductRepository productRepository) {
        this.unitOfWork = unitOfWork;
        this.warrantyRepository = warrantyRepository;
        this.productRepository = productRepository;
    }

    public List<OfferedWarranty> all() {
        return unitOfWork.inTransaction(warrantyRepository::offered);
    }

    /** @param months 0 for none */
    public Optional<AfterSalesRefusal> offer(ProductId productId, int months, String terms) {
        if (months < 0 || months > MONTHS_MAX) {
            return Optional.of(AfterSalesRefusal.MONTHS);
        } else if (terms.length() > TERMS_CHARACTERS_MAX) {
            return Optional.of(AfterSalesRefusal.TERMS);
        }
        return unitOfWork.inTransaction(() -> {
            Optional<Product> product = productRepository.find(productId);
            if (product.isEmpty()) {
                return Optional.of(AfterSalesRefusal.PRODUCT);
            } else if (Warranty.monthsOfPack(product.get().sheet()).isPresent()) {
                return Optional.of(AfterSalesRefusal.SET_BY_PACK);
            }
            warrantyRepository.insert(product.get().id(), months, terms.strip(), unitOfWork.now());
            return Optional.empty();
        });
    }
}
