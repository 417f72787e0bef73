package com.jitrace.app.passport.author;

import com.jitrace.app.extension.PackPassportDefinitionCache;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.partner.PartnershipRepository;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Lets a brand's administrator choose the fields that a supplier or workshop publishes in the brand's name. */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class PassportWritePermitService {
    private final UnitOfWork unitOfWork;
    private final PackPassportDefinitionCache packPassportDefinitionCache;
    private final SecurityLog log;
    private final PartnershipRepository partnershipRepository;
    private final PassportPermitRepository passportPermitRepository;

    @Inject
    PassportWritePermitService(
            UnitOfWork unitOfWork,
            PackPassportDefinitionCache packPassportDefinitionCache,
            SecurityLog log,
            PartnershipRepository partnershipRepository,
            PassportPermitRepository passportPermitRepository) {
        this.unitOfWork = unitOfWork;
        this.packPassportDefinitionCache = packPassportDefinitionCache;
        this.log = log;
        this.partnershipRepository = partnershipRepository;
        this.passportPermitRepository = passportPermitRepository;
    }

    public List<PassportWritePermit> all() {
        return unitOfWork.inTransaction(passportPermitRepository::all);
    }

    /** Replaces the partner's permit; one without fields ends it. Returns the faults. */
    public List<FieldFault> permit(PassportWritePermit permit) {
        List<FieldFault> faults = permit.fields().isEmpty() ? List.of() : faults(permit);
        return !faults.isEmpty()
                ? faults
                : unitOfWork.inTransaction(() -> {
                    Optional<String> partner = partnershipRepository.name(permit.party());
                    partner.ifPresent(name -> store(permit, name));
                    return partner.isPresent()
                            ? List.of()
                            : List.of(FieldFault.of("party", "passports.permit-partner"));
                });
    }

    private List<FieldFault> faults(PassportWritePermit permit) {
        RequestOrigin.requireRecentFactor();
        return packPassportDefinitionCache.ofBrand(unitOfWork.user().organisation()).stream()
                .filter(type -> type.pack().id().equals(permit.pack()))
                .findFirst()
                .map(type -> permit.fields().stream()
                        .filter(id -> type.field(id).isEmpty())
                        .map(id -> FieldFault.of("fields", "passports.field-unknown", id))
                        .toList())
                .orElse(List.of(FieldFault.of("pack", "passports.no-pack")));
    }

    private void store(PassportWritePermit permit, String partner) {
        passportPermitRepository.deleteOfParty(permit.party());
        List<String> fields = permit.fields().stream().distinct().toList();
        if (!fields.isEmpty()) {
            passportPermitRepository.insert(permit, fields);
        }
        log.recordInTransaction(unitOfWork.user(), SecurityEvent.Kind.PASSPORT_PERMIT, partner + ": " + fields.size());
    }
}
