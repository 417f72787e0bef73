package com.jitrace.app.passport.author;

import com.jitrace.app.extension.DeclaredPassports;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.partner.PartnershipRepository;
import com.jitrace.app.organisation.session.Caller;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Lets a brand's administrator choose the fields that a supplier or workshop publishes in the brand's name. */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class PermittingPassportValues {
    private final UnitOfWork unitOfWork;
    private final DeclaredPassports declared;
    private final SecurityLog log;

    @Inject
    PermittingPassportValues(UnitOfWork unitOfWork, DeclaredPassports declared, SecurityLog log) {
        this.unitOfWork = unitOfWork;
        this.declared = declared;
        this.log = log;
    }

    public List<PassportPermit> all() {
        return unitOfWork.inOwnDatabase(session -> PassportPermit.where(session, Sql.of("TRUE")));
    }

    /** Replaces the partner's permit; one without fields ends it. Returns the faults. */
    public List<FieldFault> permit(PassportPermit permit) {
        List<FieldFault> faults = permit.fields().isEmpty() ? List.of() : faults(permit);
        return !faults.isEmpty()
                ? faults
                : unitOfWork.inOwnDatabase(session -> {
                    Optional<String> partner = new PartnershipRepository(session).name(permit.party());
                    partner.ifPresent(name -> store(session, permit, name));
                    return partner.isPresent()
                            ? List.of()
                            : List.of(FieldFault.of("party", "passports.permit-partner"));
                });
    }

    private List<FieldFault> faults(PassportPermit permit) {
        Caller.requireRecentFactor();
        return declared.ofBrand(unitOfWork.user().organisation()).stream()
                .filter(type -> type.pack().id().equals(permit.pack()))
                .findFirst()
                .map(type -> permit.fields().stream()
                        .filter(id -> type.field(id).isEmpty())
                        .map(id -> FieldFault.of("fields", "passports.field-unknown", id))
                        .toList())
                .orElse(List.of(FieldFault.of("pack", "passports.no-pack")));
    }

    private void store(Session session, PassportPermit permit, String partner) {
        PassportPermit.delete(session, Sql.of("party = ?", permit.party()));
        List<String> fields = permit.fields().stream().distinct().toList();
        if (!fields.isEmpty()) {
            Sql.of(
                            "INSERT INTO passport_permit (party, pack, field_ids, models_and_lots) VALUES (?)",
                            List.of(permit.party(), permit.pack(), String.join(" ", fields), permit.modelsAndLots()))
                    .execute(session);
        }
        log.record(session, unitOfWork.user(), SecurityEvent.Kind.PASSPORT_PERMIT, partner + ": " + fields.size());
    }
}
