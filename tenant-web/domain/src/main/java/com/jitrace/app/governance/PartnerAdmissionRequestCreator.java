package com.jitrace.app.governance;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.InvitationService;
import com.jitrace.app.organisation.account.Invitee;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.OrganisationRepository;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.Set;

/**
 * Creates a brand's new partner organisations and the requests to admit them; the caller has checked the permission. A request stays open for the
 * operators until somebody has admitted the partner, so a crash in between loses nothing.
 */
@ApplicationScoped
public class PartnerAdmissionRequestCreator {

    /** @param token of the link for its first account */
    public record Created(Organisation organisation, String token) {}

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final InvitationService invitationService;
    private final BrandApplicationService brandApplicationService;
    private final PartnerQuota quota;
    private final PartnerAdmissionApplicationRepository partnerAdmissionApplicationRepository;
    private final OrganisationRepository organisationRepository;

    @Inject
    PartnerAdmissionRequestCreator(
            UnitOfWork unitOfWork,
            Databases databases,
            OrganisationDirectory organisationDirectory,
            InvitationService invitationService,
            BrandApplicationService brandApplicationService,
            PartnerQuota quota,
            PartnerAdmissionApplicationRepository partnerAdmissionApplicationRepository,
            OrganisationRepository organisationRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.invitationService = invitationService;
        this.brandApplicationService = brandApplicationService;
        this.quota = quota;
        this.partnerAdmissionApplicationRepository = partnerAdmissionApplicationRepository;
        this.organisationRepository = organisationRepository;
    }

    /** The key of a text that says why the brand cannot get a new partner of this name. */
    public Optional<String> againstName(OrganisationId brand, String name) {
        if (!BrandApplicationForm.isName(name)) {
            return Optional.of("apply.name-bad");
        } else if (brandApplicationService.isTaken(name)) {
            return Optional.of("apply.name-taken");
        }
        return againstNumber(brand);
    }

    /** The same for any further partner, also an existing organisation. */
    public Optional<String> againstNumber(OrganisationId brand) {
        return quota.refusal(brand);
    }

    public Optional<String> againstLogin(String login) {
        if (!Invitee.isLogin(login)) {
            return Optional.of("team.login-bad");
        }
        return invitationService.isFree(login) ? Optional.empty() : Optional.of("team.login-taken");
    }

    /** Empty when another request has just taken the name. */
    public Optional<Created> create(OrganisationId brand, String name, String login, Set<Role> roles) {
        return organisationDirectory.registerNewPartner(name).map(partner -> {
            ask(brand, partner.id());
            return new Created(
                    partner,
                    invitationService.invite(
                            partner.id(),
                            new Invitee(login, name, roles, true),
                            unitOfWork.user().accountId()));
        });
    }

    /**
     * Creates the organisation of a partner that the brand has admitted without one; repeatable.
     *
     * @param prepared by {@link OrganisationDirectory#prepare}
     */
    public void createAdmitted(OrganisationId brand, OrganisationId prepared, String name) {
        organisationDirectory.admitPartner(
                prepared, name.replaceAll("[\\p{C}\\s]+", " ").strip());
        ask(brand, prepared);
        admitted(brand, prepared);
    }

    /** The token of a link for such a partner's first account; empty if it has one. */
    public Optional<String> inviteFirst(OrganisationId partner, String name, Set<Role> roles) {
        String login = Invitee.provisionalLogin(partner);
        return invitationService.inviteFirst(
                partner,
                new Invitee(login, name, roles, true),
                unitOfWork.user().accountId());
    }

    /** A new link for the first account of a partner that the signed-in organisation created; empty once that has an account. */
    public Optional<String> renewLink(PartyId party) {
        return organisationDirectory
                .partyById(party)
                .flatMap(found -> invitationService.renewFirst(found.organisation(), unitOfWork.user()));
    }

    /** The other organisation that gave this reference away. */
    public Optional<Organisation> byReference(String reference) {
        return reference.matches("[0-9a-f]{32}")
                ? organisationDirectory
                        .find(new OrganisationId(reference))
                        .filter(found -> found.kind() != Organisation.Kind.OPERATOR
                                && !found.id().equals(unitOfWork.user().organisation()))
                : Optional.empty();
    }

    /** False when the brand has asked for it before. */
    public boolean ask(OrganisationId brand, OrganisationId partner) {
        return databases.inControlTransaction(() -> {
            if (partnerAdmissionApplicationRepository
                    .find(brand.value(), partner.value())
                    .isPresent()) {
                return false;
            }
            organisationRepository.chargeTo(partner, brand);
            partnerAdmissionApplicationRepository.insert(new PartnerAdmissionApplication(
                    unitOfWork.newId(), brand.value(), partner.value(), unitOfWork.user(), unitOfWork.now()));
            return true;
        });
    }

    /** Whether it has no party for the brand, and the operators are not signing for one. */
    public boolean isAdmissible(OrganisationId brand, OrganisationId partner) {
        return organisationDirectory.findParty(partner, brand, PartyScope.ANY).isEmpty()
                && databases.inControlTransaction(() -> partnerAdmissionApplicationRepository
                        .find(brand.value(), partner.value())
                        .filter(request -> request.state() != PartnerAdmissionApplication.State.OPEN)
                        .isEmpty());
    }

    /** Takes the request from the operators' list; needs no user. */
    public void admitted(OrganisationId brand, OrganisationId partner) {
        databases.inControlTransaction(() -> {
            partnerAdmissionApplicationRepository
                    .find(brand.value(), partner.value())
                    .ifPresent(request -> request.moveTo(PartnerAdmissionApplication.State.ADMITTED));
            return true;
        });
    }
}
