package com.jitrace.app.governance;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.InvitationService;
import com.jitrace.app.organisation.account.Invitee;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.organisation.tenancy.NewBrand;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Optional;
import java.util.Set;

/** Applies a signed proposal to the platform; every step can be repeated. */
@ApplicationScoped
class ProposalExecution {
    private final OrganisationDirectory organisationDirectory;
    private final PartnerLookup partnerLookup;
    private final InvitationService invitationService;
    private final Clock clock;
    private final BrandApplicationWorkflow brandApplicationWorkflow;
    private final AccountService accountService;

    @Inject
    ProposalExecution(
            OrganisationDirectory organisationDirectory,
            PartnerLookup partnerLookup,
            InvitationService invitationService,
            Clock clock,
            BrandApplicationWorkflow brandApplicationWorkflow,
            AccountService accountService) {
        this.accountService = accountService;
        this.organisationDirectory = organisationDirectory;
        this.partnerLookup = partnerLookup;
        this.invitationService = invitationService;
        this.clock = clock;
        this.brandApplicationWorkflow = brandApplicationWorkflow;
    }

    /** Called before the statements are sent to the chain, because the projection of their block must find the organisation. */
    void before(GovernanceProposal proposal) {
        CanonicalJson content = proposal.content();
        if (proposal.kind() == GovernanceProposal.Kind.BRAND) {
            organisationDirectory.admit(
                    new OrganisationId(content.text("organisation")),
                    new NewBrand(
                            content.text("name"),
                            content.text("domain"),
                            content.text("prefixes"),
                            content.text("provedBy"),
                            content.whole("provedAt")),
                    new PartyId(content.text("party")));
            brandApplicationWorkflow.handOverProducts(content);
            accountService.makeBrandAdministrators(new OrganisationId(content.text("organisation")));
        } else if (proposal.kind() == GovernanceProposal.Kind.PARTNER) {
            OrganisationId brand = new OrganisationId(content.text("brand"));
            OrganisationId partner = new OrganisationId(content.text("partner"));
            organisationDirectory.party(partner, brand, "partner", new PartyId(content.text("party")));
            partnerLookup.add(
                    brand, new PartyId(content.text("party")), content.text("name"), PartyId.NONE, clock.millis());
        }
    }

    /** Called afterwards: closes the application and invites the brand's first administrator. */
    Optional<String> after(GovernanceProposal proposal, SignedInUser operator) {
        brandApplicationWorkflow.move(
                proposal, BrandApplication.State.ADMITTED, PartnerAdmissionApplication.State.ADMITTED);
        return invite(proposal, operator);
    }

    /** The proposal was declined or has expired; its application can be proposed again. */
    void undone(GovernanceProposal proposal) {
        brandApplicationWorkflow.move(proposal, BrandApplication.State.OPEN, PartnerAdmissionApplication.State.OPEN);
    }

    /** Creates a link for a brand's first administrator; empty when there is no sign-in name or it has an account already. */
    Optional<String> invite(GovernanceProposal proposal, SignedInUser operator) {
        CanonicalJson content = proposal.content();
        String login = content.fields().containsKey("login") ? content.text("login") : "";
        if (proposal.kind() != GovernanceProposal.Kind.BRAND || login.isEmpty() || !invitationService.isFree(login)) {
            return Optional.empty();
        }
        return Optional.of(invitationService.invite(
                new OrganisationId(content.text("organisation")),
                firstAdministrator(login, content.text("contact")),
                operator.accountId()));
    }

    static Invitee firstAdministrator(String login, String contact) {
        return new Invitee(login, contact, Set.of(Role.BRAND_ADMIN, Role.BRAND_USER), true);
    }

    /** An organisation of this kind, if there is one with this id. */
    Optional<Organisation> known(OrganisationId id, Organisation.Kind kind) {
        return organisationDirectory.find(id).filter(found -> found.kind() == kind);
    }
}
