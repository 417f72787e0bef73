package com.jitrace.app.supply.assembly;

import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.lot.MaterialMeasureUnit;
import com.jitrace.app.goods.lot.MaterialUnitRepository;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.part.TracingMode;
import com.jitrace.app.table.FieldFault;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Says which of a brand's products are booked in by lot, and in which unit. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class MaterialMeasureUnitService {
    public record MeasuredMaterial(ProductId product, String name, MaterialMeasureUnit unit) {}

    private final UnitOfWork unitOfWork;

    private final LotRepository lotRepository;
    private final ProductRepository productRepository;
    private final MaterialUnitRepository materialUnitRepository;
    private final BillOfMaterialRepository billOfMaterialRepository;

    @Inject
    MaterialMeasureUnitService(
            UnitOfWork unitOfWork,
            LotRepository lotRepository,
            ProductRepository productRepository,
            MaterialUnitRepository materialUnitRepository,
            BillOfMaterialRepository billOfMaterialRepository) {
        this.unitOfWork = unitOfWork;

        this.lotRepository = lotRepository;
        this.productRepository = productRepository;
        this.materialUnitRepository = materialUnitRepository;
        this.billOfMaterialRepository = billOfMaterialRepository;
    }

    /** Those that have a unit, or that a bill traces by lot; by name. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK, Role.AUDITOR})
    public List<MeasuredMaterial> all() {
        return unitOfWork.inTransaction(() -> {
            return Stream.concat(
                            materialUnitRepository.products().stream(),
                            billOfMaterialRepository.partsInUse(List.of(TracingMode.LOT)).stream())
                    .distinct()
                    .flatMap(id -> productRepository.find(id).stream())
                    .map(product -> new MeasuredMaterial(
                            product.id(), product.name(), materialUnitRepository.ofProduct(product.id())))
                    .sorted(Comparator.comparing(MeasuredMaterial::name))
                    .toList();
        });
    }

    /** Returns the faults. A unit is fixed once the product has a lot or is on a bill, because their numbers would change their meaning. */
    public List<FieldFault> setUnit(ProductId product, MaterialMeasureUnit unit) {
        return unitOfWork.inTransaction(() -> {
            if (productRepository.find(product).isEmpty()) {
                return List.of(FieldFault.of("product", "assembly.bill-product"));
            } else if (materialUnitRepository.ofProduct(product) != unit
                    && (!lotRepository.of(product).isEmpty()
                            || billOfMaterialRepository
                                    .partsInUse(List.of(TracingMode.values()))
                                    .contains(product))) {
                return List.of(FieldFault.of("unit", "material.in-use"));
            }
            materialUnitRepository.set(product, unit);
            return List.of();
        });
    }
}
