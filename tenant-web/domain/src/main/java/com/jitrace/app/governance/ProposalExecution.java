package com.jitrace.app.governance;

import com.jitrace.app.organisation.account.Accounts;
import com.jitrace.app.organisation.account.Invitations;
import com.jitrace.app.organisation.account.Invitee;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.partner.Partners;
import com.jitrace.app.organisation.tenancy.Newcomer;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Optional;
import java.util.Set;

/** Applies a signed proposal to the platform; every step can be repeated. */
@ApplicationScoped
class ProposalExecution {
    private final Organisations organisations;
    private final Partners partners;
    private final Invitations invitations;
    private final Clock clock;
    private final Applications applications;
    private final Accounts accounts;

    @Inject
    ProposalExecution(
            Organisations organisations,
            Partners partners,
            Invitations invitations,
            Clock clock,
            Applications applications,
            Accounts accounts) {
        this.accounts = accounts;
        this.organisations = organisations;
        this.partners = partners;
        this.invitations = invitations;
        this.clock = clock;
        this.applications = applications;
    }

    /** Called before the statements are sent to the chain, because the projection of their block must find the organisation. */
    void before(Proposal proposal) {
        CanonicalJson content = proposal.content();
        if (proposal.kind() == Proposal.Kind.BRAND) {
            organisations.admit(
                    new OrganisationId(content.text("organisation")),
                    new Newcomer(
                            content.text("name"),
                            content.text("domain"),
                            content.text("prefixes"),
                            content.text("provedBy"),
                            content.whole("provedAt")),
                    content.text("party"));
            applications.handOverProducts(content);
            accounts.makeBrandAdministrators(new OrganisationId(content.text("organisation")));
        } else if (proposal.kind() == Proposal.Kind.PARTNER) {
            OrganisationId brand = new OrganisationId(content.text("brand"));
            OrganisationId partner = new OrganisationId(content.text("partner"));
            organisations.party(partner, brand, "partner", content.text("party"));
            partners.add(brand, content.text("party"), content.text("name"), "", clock.millis());
        }
    }

    /** Called afterwards: closes the application and invites the brand's first administrator. */
    Optional<String> after(Proposal proposal, SignedIn operator) {
        applications.move(proposal, Application.State.ADMITTED, PartnerRequest.State.ADMITTED);
        return invite(proposal, operator);
    }

    /** The proposal was declined or has expired; its application can be proposed again. */
    void undone(Proposal proposal) {
        applications.move(proposal, Application.State.OPEN, PartnerRequest.State.OPEN);
    }

    /** Creates a link for a brand's first administrator; empty when there is no sign-in name or it has an account already. */
    Optional<String> invite(Proposal proposal, SignedIn operator) {
        CanonicalJson content = proposal.content();
        String login = content.fields().containsKey("login") ? content.text("login") : "";
        if (proposal.kind() != Proposal.Kind.BRAND || login.isEmpty() || !invitations.isFree(login)) {
            return Optional.empty();
        }
        return Optional.of(invitations.invite(
                new OrganisationId(content.text("organisation")),
                firstAdministrator(login, content.text("contact")),
                operator.accountId()));
    }

    static Invitee firstAdministrator(String login, String contact) {
        return new Invitee(login, contact, Set.of(Role.BRAND_ADMIN, Role.BRAND_USER), true);
    }

    /** An organisation of this kind, if there is one with this id. */
    Optional<Organisation> known(OrganisationId id, Organisation.Kind kind) {
        return organisations.find(id).filter(found -> found.kind() == kind);
    }
}
