package com.jitrace.demo;

import com.jitrace.app.governance.AdmissionService;
import com.jitrace.app.governance.GovernanceProposal;
import com.jitrace.app.governance.ProposalService;
import com.jitrace.app.governance.tier.AuthorisationPreset;
import com.jitrace.app.governance.tier.PartnerAdmissionService;
import com.jitrace.app.governance.tier.PartnerForm;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.partner.PartnershipRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.NewBrand;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.PartyScope;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Admits the demo's organisations: one operator proposes, and the second one signs, for chains that need two signatures. */
@ApplicationScoped
class DemoAdmission {
    private static final long LICENSED_CODES = 100_000;

    private final OrganisationDirectory organisationDirectory;
    private final AdmissionService admissionService;
    private final ProposalService proposalService;
    private final DemoAccounts accounts;
    private final Clock clock;
    private final Databases databases;
    private final PartnerAdmissionService partnerAdmissionService;
    private final PartnershipRepository partnershipRepository;

    @Inject
    DemoAdmission(
            OrganisationDirectory organisationDirectory,
            AdmissionService admissionService,
            ProposalService proposalService,
            DemoAccounts accounts,
            Clock clock,
            Databases databases,
            PartnerAdmissionService partnerAdmissionService,
            PartnershipRepository partnershipRepository) {
        this.partnerAdmissionService = partnerAdmissionService;
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.admissionService = admissionService;
        this.proposalService = proposalService;
        this.accounts = accounts;
        this.clock = clock;
        this.partnershipRepository = partnershipRepository;
    }

    void foundOperator(DemoGoodsJourney.ChainWait done) {
        proposeAndApprove(
                () -> admissionService.foundOperator(DemoDataSeeder.OPERATOR),
                view -> view.kind() != GovernanceProposal.Kind.BRAND,
                done);
    }

    void admitPartner(OrganisationId brand, OrganisationId partner, DemoGoodsJourney.ChainWait done) {
        proposeAndApprove(
                () -> admissionService.admitPartner(brand, partner),
                view -> view.kind() != GovernanceProposal.Kind.BRAND,
                done);
        List<PartyId> party = List.of(organisationDirectory
                .findParty(partner, brand, PartyScope.ACTIVE_OR_OFFERED)
                .orElseThrow()
                .id());
        databases.inTransaction(brand, () -> {
            partnershipRepository.setReadsCodes(party, true);
            return true;
        });
    }

    /** By the brand's administrator with this login; returns the partner's party. */
    PartyId admit(
            String login,
            OrganisationId brand,
            OrganisationId partner,
            AuthorisationPreset kind,
            DemoGoodsJourney.ChainWait done) {
        PartnerForm form = new PartnerForm("", "", partner.value(), kind.name(), "DE", PartnerForm.USUAL_DAYS, false);
        if (accounts.as(login, () -> partnerAdmissionService.admit("", form))
                instanceof PartnerAdmissionService.Admitted admitted) {
            done.untilFinal(brand, admitted.submission());
        }
        return organisationDirectory
                .findParty(partner, brand, PartyScope.ACTIVE_OR_OFFERED)
                .orElseThrow()
                .id();
    }

    /** Signs no other proposal, because the demo may already be in use. */
    Organisation admitBrand(String name, String domain, String prefix, DemoGoodsJourney.ChainWait done) {
        if (organisationDirectory.named(name).isEmpty()) {
            AdmissionService.Grant grant =
                    new AdmissionService.Grant(LICENSED_CODES, clock.millis() + DemoDataSeeder.VALID.toMillis());
            NewBrand newcomer = new NewBrand(name, domain, prefix, "FILE", clock.millis());
            Predicate<ProposalService.View> own = view ->
                    view.kind() == GovernanceProposal.Kind.BRAND && view.about().startsWith(name + ",");
            proposeAndApprove(
                    () -> proposalService.all().stream()
                                    .filter(own)
                                    .anyMatch(view -> view.state() == GovernanceProposal.State.OPEN)
                            ? Optional.empty()
                            : Optional.of(admissionService.proposeBrand(
                                    newcomer, new AdmissionService.First("", "", ""), grant)),
                    own,
                    done);
        }
        return organisationDirectory.named(name).orElseThrow();
    }

    private void proposeAndApprove(
            Supplier<Optional<ProposalService.Stands>> proposal,
            Predicate<ProposalService.View> own,
            DemoGoodsJourney.ChainWait done) {
        OrganisationId home = organisationDirectory
                .register(Organisation.Kind.OPERATOR, DemoDataSeeder.OPERATOR, null, "")
                .id();
        accounts.as("operator@demo", proposal);
        accounts.as("operator-2@demo", () -> {
            for (ProposalService.View view : proposalService.all()) {
                if (own.test(view)
                        && view.state() == GovernanceProposal.State.OPEN
                        && proposalService.approve(view.id()) instanceof ProposalService.NotTaken not) {
                    throw new IllegalStateException("the demo's second operator could not sign: " + not.code());
                }
            }
            proposalService.all().stream()
                    .filter(own)
                    .filter(view -> view.outboxId() > 0)
                    .forEach(view -> done.untilFinal(home, view.outboxId()));
            return true;
        });
    }

    OrganisationId registerPartner(String name) {
        return organisationDirectory
                .register(Organisation.Kind.PARTNER, name, null, "")
                .id();
    }

    PartyId brandParty(OrganisationId brand) {
        return organisationDirectory.brandParty(brand);
    }
}
