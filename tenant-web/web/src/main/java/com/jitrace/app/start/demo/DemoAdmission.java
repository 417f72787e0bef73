package com.jitrace.app.start.demo;

import com.jitrace.app.governance.Admission;
import com.jitrace.app.governance.Proposal;
import com.jitrace.app.governance.Proposals;
import com.jitrace.app.governance.tier.AdmittingPartners;
import com.jitrace.app.governance.tier.PartnerForm;
import com.jitrace.app.governance.tier.Preset;
import com.jitrace.app.organisation.partner.PartnershipRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Newcomer;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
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

    private final Organisations organisations;
    private final Admission admission;
    private final Proposals proposals;
    private final DemoAccounts accounts;
    private final Clock clock;
    private final Databases databases;
    private final AdmittingPartners partners;
    private final PartnershipRepository partnershipRepository;

    @Inject
    DemoAdmission(
            Organisations organisations,
            Admission admission,
            Proposals proposals,
            DemoAccounts accounts,
            Clock clock,
            Databases databases,
            AdmittingPartners partners,
            PartnershipRepository partnershipRepository) {
        this.partners = partners;
        this.databases = databases;
        this.organisations = organisations;
        this.admission = admission;
        this.proposals = proposals;
        this.accounts = accounts;
        this.clock = clock;
        this.partnershipRepository = partnershipRepository;
    }

    void foundOperator(DemoJourney.ChainWait done) {
        proposeAndApprove(
                () -> admission.foundOperator(DemoSeeding.OPERATOR), view -> view.kind() != Proposal.Kind.BRAND, done);
    }

    void admitPartner(OrganisationId brand, OrganisationId partner, DemoJourney.ChainWait done) {
        proposeAndApprove(
                () -> admission.admitPartner(brand, partner), view -> view.kind() != Proposal.Kind.BRAND, done);
        List<String> party = List.of(organisations
                .findParty(partner, brand, PartyScope.ACTIVE_OR_OFFERED)
                .orElseThrow()
                .id());
        databases.inTransaction(brand, () -> {
            partnershipRepository.setReadsCodes(party, true);
            return true;
        });
    }

    /** By the brand's administrator with this login; returns the partner's party. */
    String admit(String login, OrganisationId brand, OrganisationId partner, Preset kind, DemoJourney.ChainWait done) {
        PartnerForm form = new PartnerForm("", "", partner.value(), kind.name(), "DE", PartnerForm.USUAL_DAYS, false);
        if (accounts.as(login, () -> partners.admit("", form)) instanceof AdmittingPartners.Admitted admitted) {
            done.untilFinal(brand, admitted.submission());
        }
        return organisations
                .findParty(partner, brand, PartyScope.ACTIVE_OR_OFFERED)
                .orElseThrow()
                .id();
    }

    /** Signs no other proposal, because the demo may already be in use. */
    Organisation admitBrand(String name, String domain, String prefix, DemoJourney.ChainWait done) {
        if (organisations.named(name).isEmpty()) {
            Admission.Grant grant = new Admission.Grant(LICENSED_CODES, clock.millis() + DemoSeeding.VALID.toMillis());
            Newcomer newcomer = new Newcomer(name, domain, prefix, "FILE", clock.millis());
            Predicate<Proposals.View> own =
                    view -> view.kind() == Proposal.Kind.BRAND && view.about().startsWith(name + ",");
            proposeAndApprove(
                    () -> proposals.all().stream().filter(own).anyMatch(view -> view.state() == Proposal.State.OPEN)
                            ? Optional.empty()
                            : Optional.of(admission.proposeBrand(newcomer, new Admission.First("", "", ""), grant)),
                    own,
                    done);
        }
        return organisations.named(name).orElseThrow();
    }

    private void proposeAndApprove(
            Supplier<Optional<Proposals.Stands>> proposal, Predicate<Proposals.View> own, DemoJourney.ChainWait done) {
        OrganisationId home = organisations
                .register(Organisation.Kind.OPERATOR, DemoSeeding.OPERATOR, null, "")
                .id();
        accounts.as("operator@demo", proposal);
        accounts.as("operator-2@demo", () -> {
            for (Proposals.View view : proposals.all()) {
                if (own.test(view)
                        && view.state() == Proposal.State.OPEN
                        && proposals.approve(view.id()) instanceof Proposals.NotTaken not) {
                    throw new IllegalStateException("the demo's second operator could not sign: " + not.code());
                }
            }
            proposals.all().stream()
                    .filter(own)
                    .filter(view -> view.outboxId() > 0)
                    .forEach(view -> done.untilFinal(home, view.outboxId()));
            return true;
        });
    }

    OrganisationId registerPartner(String name) {
        return organisations.register(Organisation.Kind.PARTNER, name, null, "").id();
    }

    String brandParty(OrganisationId brand) {
        return organisations.brandParty(brand);
    }
}
