package com.jitrace.app.goods.adoption;

import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductCatalogue;
import com.jitrace.app.goods.serial.store.SerialAdoptionRepository;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Lets a brand say which products get their serials from a line or a maker. */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class SerialAdoptionPermitService {
    /** @param usedByPartners serials */
    public record PermittedProduct(SerialAdoptionPermit permit, String name, long usedByPartners) {}

    private final UnitOfWork unitOfWork;
    private final ProductCatalogue productCatalogue;
    private final SerialAdoptionPermitRepository serialAdoptionPermitRepository;
    private final SerialAdoptionRepository serialAdoptionRepository;

    @Inject
    SerialAdoptionPermitService(
            UnitOfWork unitOfWork,
            ProductCatalogue productCatalogue,
            SerialAdoptionPermitRepository serialAdoptionPermitRepository,
            SerialAdoptionRepository serialAdoptionRepository) {
        this.unitOfWork = unitOfWork;
        this.productCatalogue = productCatalogue;
        this.serialAdoptionPermitRepository = serialAdoptionPermitRepository;
        this.serialAdoptionRepository = serialAdoptionRepository;
    }

    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public List<PermittedProduct> all() {
        return unitOfWork.inTransaction(serialAdoptionPermitRepository::all).stream()
                .map(permit -> new PermittedProduct(
                        permit,
                        product(permit.gtin()).map(Product::name).orElse(""),
                        unitOfWork.inTransaction(() -> serialAdoptionRepository.countOfPartners(permit.gtin()))))
                .toList();
    }

    /** Replaces an earlier permit; false if the brand has no such product. */
    public boolean permit(String gtin, boolean random, long partnerSerialsMax) {
        return change(
                gtin,
                digits -> serialAdoptionPermitRepository.store(
                        digits,
                        !random,
                        Math.max(0, partnerSerialsMax),
                        unitOfWork.user().accountId()));
    }

    /** Adopted serials stay. False if the brand has no such product. */
    public boolean withdraw(String gtin) {
        return change(gtin, serialAdoptionPermitRepository::delete);
    }

    private boolean change(String gtin, Consumer<String> change) {
        return product(gtin)
                .map(product -> unitOfWork.inTransaction(() -> {
                    change.accept(product.gtin());
                    return true;
                }))
                .orElse(false);
    }

    private Optional<Product> product(String gtin) {
        return productCatalogue.withGtin(unitOfWork.user().organisation(), gtin);
    }
}
