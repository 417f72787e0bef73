package com.jitrace.app.supply.attachment;

import com.jitrace.app.extension.EnabledPackCache;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.partner.PartnershipService;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Says for which brands the signed-in user works with files: the own one, and as a supplier its present customers. Call it outside transactions. */
@ApplicationScoped
public class AttachmentAccess {
    private final UnitOfWork unitOfWork;
    private final PartnershipService partnershipService;
    private final OrganisationDirectory organisationDirectory;
    private final EnabledPackCache enabledPackCache;

    @Inject
    AttachmentAccess(
            UnitOfWork unitOfWork,
            PartnershipService partnershipService,
            OrganisationDirectory organisationDirectory,
            EnabledPackCache enabledPackCache) {
        this.unitOfWork = unitOfWork;
        this.partnershipService = partnershipService;
        this.organisationDirectory = organisationDirectory;
        this.enabledPackCache = enabledPackCache;
    }

    /** The own brand comes first. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.SUPPLIER, Role.AUDITOR})
    public List<AttachmentTargetBrand> scopes() {
        SignedInUser who = unitOfWork.user();
        boolean ofBrand =
                Stream.of(Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR).anyMatch(who::has);
        return partnershipService.lasting(who.organisation()).stream()
                .filter(party -> party.tenant().equals(party.organisation()) ? ofBrand : who.has(Role.SUPPLIER))
                .map(this::scope)
                .sorted(Comparator.comparing((AttachmentTargetBrand scope) -> !scope.isOwn())
                        .thenComparing(AttachmentTargetBrand::brandName))
                .toList();
    }

    /** @param party the user's own party for that brand; "" for the own brand, or for a supplier's only customer */
    Optional<AttachmentTargetBrand> find(PartyId party) {
        List<AttachmentTargetBrand> all = scopes();
        return all.stream()
                .filter(scope -> party.isEmpty()
                        ? scope.isOwn() || all.size() == 1
                        : scope.party().id().equals(party))
                .findFirst();
    }

    /** For reading, whatever the user's role. */
    Optional<AttachmentTargetBrand> forBrand(OrganisationId brand) {
        return partnershipService
                .lasting(unitOfWork.user().organisation(), brand)
                .map(this::scope);
    }

    private AttachmentTargetBrand scope(Party party) {
        AttachmentKinds kinds = new AttachmentKinds(
                enabledPackCache.of(party.tenant()).own().file().files());
        return new AttachmentTargetBrand(
                party,
                organisationDirectory
                        .find(party.tenant())
                        .map(Organisation::name)
                        .orElse(""),
                party.tenant().equals(party.organisation()) ? kinds : kinds.forSuppliers());
    }
}
