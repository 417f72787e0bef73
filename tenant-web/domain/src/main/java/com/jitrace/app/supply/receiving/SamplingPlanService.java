package com.jitrace.app.supply.receiving;

import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.catalogue.ProductRepository;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.supply.gate.LotSamplingPlan;
import com.jitrace.app.supply.gate.LotSamplingPlanRepository;
import com.jitrace.app.supply.part.PartNumber;
import com.jitrace.app.supply.part.PartRepository;
import com.jitrace.app.supply.part.SpecificationVersion;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Gives part numbers their own plans for sampling lots, which then hold at each gate. */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class SamplingPlanService {
    public enum Outcome {
        SAVED,
        NO_PART_NUMBER,
        /** Its specification has no characteristic, so the plan would let each lot in unmeasured. */
        NOTHING_TO_MEASURE
    }

    /** @param plan empty if the part number follows the plan of each gate */
    public record PartNumberPlan(ProductId product, String name, Optional<LotSamplingPlan> plan) {}

    private final UnitOfWork unitOfWork;
    private final SecurityLog log;
    private final PartRepository partRepository;
    private final ProductRepository productRepository;
    private final LotSamplingPlanRepository lotSamplingPlanRepository;

    @Inject
    SamplingPlanService(
            UnitOfWork unitOfWork,
            SecurityLog log,
            PartRepository partRepository,
            ProductRepository productRepository,
            LotSamplingPlanRepository lotSamplingPlanRepository) {
        this.unitOfWork = unitOfWork;
        this.log = log;
        this.partRepository = partRepository;
        this.productRepository = productRepository;
        this.lotSamplingPlanRepository = lotSamplingPlanRepository;
    }

    /** All part numbers, by name. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.CLERK, Role.AUDITOR})
    public List<PartNumberPlan> all() {
        return unitOfWork.inTransaction(() -> {
            Map<ProductId, LotSamplingPlan> plans = lotSamplingPlanRepository.all();
            return partRepository.numbers().stream()
                    .map(PartNumber::productId)
                    .map(product -> new PartNumberPlan(product, name(product), Optional.ofNullable(plans.get(product))))
                    .sorted(Comparator.comparing(PartNumberPlan::name))
                    .toList();
        });
    }

    /** Sets the plan, or removes it if it is empty. What was measured of a lot still counts, and a stopped lot stays stopped. */
    public Outcome set(ProductId product, Optional<LotSamplingPlan> plan) {
        Outcome outcome = unitOfWork.inTransaction(() -> {
            Optional<SpecificationVersion> newest = partRepository.specification(product);
            if (newest.isEmpty()) {
                return Outcome.NO_PART_NUMBER;
            }
            if (plan.isPresent()
                    && newest.get().specification().characteristics().isEmpty()) {
                return Outcome.NOTHING_TO_MEASURE;
            }
            plan.ifPresentOrElse(
                    one -> lotSamplingPlanRepository.store(product, one),
                    () -> lotSamplingPlanRepository.remove(product));
            return Outcome.SAVED;
        });
        if (outcome == Outcome.SAVED) {
            log.record(
                    unitOfWork.user(),
                    SecurityEvent.Kind.SAMPLING_PLAN_CHANGED,
                    unitOfWork.inTransaction(() -> name(product)));
        }
        return outcome;
    }

    private String name(ProductId product) {
        return productRepository.find(product).map(Product::name).orElse("");
    }
}
