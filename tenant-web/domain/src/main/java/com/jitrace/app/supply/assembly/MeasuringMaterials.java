package com.jitrace.app.supply.assembly;

import com.jitrace.app.goods.catalogue.Catalogue;
import com.jitrace.app.goods.lot.LotRepository;
import com.jitrace.app.goods.lot.MaterialUnit;
import com.jitrace.app.goods.lot.MaterialRepository;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.part.Tracing;
import com.jitrace.app.table.FieldFault;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Says which of a brand's products are booked in by lot, and in which unit. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class MeasuringMaterials {
    public record MeasuredMaterial(String product, String name, MaterialUnit unit) {}

    private final UnitOfWork unitOfWork;
    private final Catalogue catalogue;
    private final LotRepository lotRepository;

    @Inject
    MeasuringMaterials(UnitOfWork unitOfWork, Catalogue catalogue, LotRepository lotRepository) {
        this.unitOfWork = unitOfWork;
        this.catalogue = catalogue;
        this.lotRepository = lotRepository;
    }

    /** Those that have a unit, or that a bill traces by lot; by name. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK, Role.AUDITOR})
    public List<MeasuredMaterial> all() {
        return unitOfWork.inOwnDatabase(session -> {
            MaterialRepository units = new MaterialRepository(session);
            return Stream.concat(
                            units.products().stream(), new BillOfMaterialRepository(session).partsInUse(List.of(Tracing.LOT)).stream())
                    .distinct()
                    .flatMap(id -> catalogue.find(session, id).stream())
                    .map(product -> new MeasuredMaterial(product.id(), product.name(), units.ofProduct(product.id())))
                    .sorted(Comparator.comparing(MeasuredMaterial::name))
                    .toList();
        });
    }

    /** Returns the faults. A unit is fixed once the product has a lot or is on a bill, because their numbers would change their meaning. */
    public List<FieldFault> setUnit(String product, MaterialUnit unit) {
        return unitOfWork.inOwnDatabase(session -> {
            MaterialRepository units = new MaterialRepository(session);
            if (catalogue.find(session, Sql.ascii(product)).isEmpty()) {
                return List.of(FieldFault.of("product", "assembly.bill-product"));
            } else if (units.ofProduct(product) != unit
                    && (!lotRepository.of(session, product).isEmpty()
                            || new BillOfMaterialRepository(session)
                                    .partsInUse(List.of(Tracing.values()))
                                    .contains(product))) {
                return List.of(FieldFault.of("unit", "material.in-use"));
            }
            units.set(product, unit);
            return List.of();
        });
    }
}
