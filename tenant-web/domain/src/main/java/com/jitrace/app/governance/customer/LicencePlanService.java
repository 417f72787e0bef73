package com.jitrace.app.governance.customer;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Manages the plans that the operators offer. A change touches no licence that was granted or asked for. */
@ApplicationScoped
@Allowed(Role.OPERATOR)
public class LicencePlanService {
    static final int PLANS_MAX = 20;
    static final int NAME_CHARACTERS_MAX = 60;
    static final int PRICE_CHARACTERS_MAX = 120;
    static final long CODES_MAX = 1_000_000_000L;
    static final int DAYS_MAX = 3_650;

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final LicencePlanRepository licencePlanRepository;

    @Inject
    LicencePlanService(UnitOfWork unitOfWork, Databases databases, LicencePlanRepository licencePlanRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.licencePlanRepository = licencePlanRepository;
    }

    /** The smallest first. */
    @Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.BRAND_USER})
    public List<LicencePlan> all() {
        return databases.inControlTransaction(licencePlanRepository::all);
    }

    /** Adds a plan, or changes the one with this name. Returns the faults. */
    public List<FieldFault> save(String name, long codes, long days, String price) {
        List<FieldFault> faults = new ArrayList<>();
        if (name.isBlank() || name.length() > NAME_CHARACTERS_MAX) {
            faults.add(FieldFault.of("name", "plans.name-bad", NAME_CHARACTERS_MAX));
        }
        if (codes < 1 || codes > CODES_MAX) {
            faults.add(FieldFault.of("codes", "plans.codes-bad", CODES_MAX));
        }
        if (days < 1 || days > DAYS_MAX) {
            faults.add(FieldFault.of("days", "plans.days-bad", DAYS_MAX));
        }
        if (price.length() > PRICE_CHARACTERS_MAX) {
            faults.add(FieldFault.of("price", "plans.price-bad", PRICE_CHARACTERS_MAX));
        }
        if (!faults.isEmpty()) {
            return faults;
        }
        return databases.inControlTransaction(() -> {
            if (licencePlanRepository.countOthers(name.strip()) >= PLANS_MAX) {
                return List.of(FieldFault.of("", "plans.too-many", PLANS_MAX));
            }
            licencePlanRepository.store(unitOfWork.newId(), name.strip(), codes, days, price.strip());
            return List.of();
        });
    }

    /** Deletes a plan that no brand has. Returns the faults. */
    public List<FieldFault> delete(String id) {
        return databases.inControlTransaction(() -> {
            if (licencePlanRepository.find(id).isEmpty()) {
                return List.of(FieldFault.of("", "plans.unknown"));
            }
            if (licencePlanRepository.isAssigned(id)) {
                return List.of(FieldFault.of("", "plans.in-use"));
            }
            licencePlanRepository.delete(id);
            return List.of();
        });
    }

    /** Gives a brand the plan with this id, or none for "". Returns the faults. */
    public List<FieldFault> assign(CustomerAccount customer, String planId) {
        return databases.inControlTransaction(() -> {
            Optional<LicencePlan> plan = licencePlanRepository.find(planId);
            if (plan.isPresent()) {
                licencePlanRepository.assignTo(plan.get(), new OrganisationId(customer.id()));
            } else if (planId.isEmpty()) {
                licencePlanRepository.unassign(customer.id());
            } else {
                return List.of(FieldFault.of("plan", "plans.unknown"));
            }
            return List.of();
        });
    }
}
