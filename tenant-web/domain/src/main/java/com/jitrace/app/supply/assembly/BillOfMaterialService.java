package com.jitrace.app.supply.assembly;

import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.goods.lot.MaterialMeasureUnit;
import com.jitrace.app.goods.lot.MaterialUnitRepository;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.IdGenerator;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;

/** Saves the bills of material of a brand's products; every save is a new version, and versions never change. */
@ApplicationScoped
public class BillOfMaterialService {
    public sealed interface Saving permits Saved, NotSaved {}

    public record Saved(BillOfMaterialView bill) implements Saving {}

    /**
     * Nothing was saved.
     *
     * @param code key of the text that says what to do
     */
    public record NotSaved(String code) implements Saving {}

    private final Databases databases;

    private final CurrentUser user;
    private final Clock clock;
    private final IdGenerator idGenerator;
    private final ProductRepository productRepository;
    private final MaterialUnitRepository materialUnitRepository;
    private final BillOfMaterialRepository billOfMaterialRepository;

    @Inject
    BillOfMaterialService(
            Databases databases,
            CurrentUser user,
            Clock clock,
            IdGenerator idGenerator,
            ProductRepository productRepository,
            MaterialUnitRepository materialUnitRepository,
            BillOfMaterialRepository billOfMaterialRepository) {
        this.databases = databases;

        this.user = user;
        this.clock = clock;
        this.idGenerator = idGenerator;
        this.productRepository = productRepository;
        this.materialUnitRepository = materialUnitRepository;
        this.billOfMaterialRepository = billOfMaterialRepository;
    }

    /** The newest bill of a product; version 0 when it has none, empty when this brand has no such product. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public Optional<BillOfMaterialView> find(ProductId product) {
        return databases.inTransaction(
                user.required().organisation(),
                () -> productRepository
                        .find(product)
                        .map(known -> billOfMaterialRepository
                                .of(product)
                                .orElse(new BillOfMaterialView(product, 0, List.of()))));
    }

    /** The unit in which the lines of this part number count. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    public MaterialMeasureUnit unit(String part) {
        return databases.readOnly(
                user.required().organisation(), () -> materialUnitRepository.ofProduct(new ProductId(part)));
    }

    /** Every version of a product's bill, newest first. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public List<BillOfMaterial> versions(ProductId product) {
        return databases.inTransaction(
                user.required().organisation(), () -> billOfMaterialRepository.versions(product));
    }

    /** A preview for the brand: the parts that the product's page would show for an item built today according to the bill. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    public List<PublicPartView> sample(ProductId product) {
        long now = clock.millis();
        return databases.inTransaction(
                user.required().organisation(),
                () -> billOfMaterialRepository.of(product).map(BillOfMaterialView::lines).orElse(List.of()).stream()
                        .filter(BillOfMaterialView.Line::shown)
                        .map(line -> new PublicPartView(
                                productRepository
                                        .find(line.part())
                                        .map(Product::name)
                                        .orElse(""),
                                line.quantity(),
                                new PublicPartView.BuiltIn(now, now),
                                PublicPartView.Maker.UNTOLD,
                                PublicPartView.Condition.IN_ORDER,
                                line.unit(),
                                false,
                                false))
                        .toList());
    }

    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    public Saving save(ProductId product, List<BillOfMaterialView.Line> lines) {
        SignedInUser who = user.required();
        Optional<String> fault = new BillOfMaterialView(product, 0, lines).fault();
        if (fault.isPresent()) {
            return new NotSaved(fault.get());
        }
        return databases.inTransaction(who.organisation(), () -> {
            if (productRepository.find(product).isEmpty()) {
                return new NotSaved("assembly.bill-product");
            } else if (!lines.stream()
                    .allMatch(line -> productRepository.find(line.part()).isPresent())) {
                return new NotSaved("assembly.bill-part");
            } else if (billOfMaterialRepository.within(product, lines)) {
                return new NotSaved("assembly.bill-circle");
            }
            int version = billOfMaterialRepository
                            .newest(product)
                            .map(BillOfMaterial::version)
                            .orElse(0)
                    + 1;
            String id = idGenerator.next();
            BillOfMaterialView bill = new BillOfMaterialView(product, version, lines);
            billOfMaterialRepository.keep(
                    new BillOfMaterial(id, product, version, who.accountId(), clock.millis()), bill);
            return new Saved(bill);
        });
    }
}
