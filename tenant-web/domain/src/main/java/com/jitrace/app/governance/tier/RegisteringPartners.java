package com.jitrace.app.governance.tier;

import com.jitrace.app.governance.PartnerRequests;
import com.jitrace.app.organisation.partner.Partners;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.PartyScope;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.sync.document.Commitments;
import com.jitrace.app.sync.outbox.PreSubmitDelivery;
import com.jitrace.chain.entry.Admit;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Enters an admitted partner in the platform and in its brand's directory before its entry reaches the chain, because the projection must find it. */
@ApplicationScoped
class RegisteringPartners implements PreSubmitDelivery {
    private final UnitOfWork unitOfWork;
    private final Organisations organisations;
    private final Partners partners;
    private final PartnerRequests requests;
    private final Commitments commitments;

    @Inject
    RegisteringPartners(
            UnitOfWork unitOfWork,
            Organisations organisations,
            Partners partners,
            PartnerRequests requests,
            Commitments commitments) {
        this.unitOfWork = unitOfWork;
        this.organisations = organisations;
        this.partners = partners;
        this.requests = requests;
        this.commitments = commitments;
    }

    @Override
    public boolean concerns(Statement statement) {
        return statement instanceof Admit;
    }

    @Override
    public void deliver(OrganisationId from, OrganisationId tenant, List<Statement> statements) {
        for (Statement statement : statements) {
            if (statement instanceof Admit admission) {
                String name = unitOfWork.inDatabaseOf(
                        from, session -> commitments.openedText(session, admission.nameCommit(), "name"));
                String onPlatform = unitOfWork.inDatabaseOf(
                        from, session -> commitments.openedText(session, admission.nameCommit(), "organisation"));
                String reference = unitOfWork.inDatabaseOf(
                        from, session -> commitments.openedText(session, admission.nameCommit(), "reference"));
                // rows of earlier versions have only the names
                (reference.isEmpty()
                                ? organisations.named(onPlatform.isEmpty() ? name : onPlatform)
                                : organisations.find(new OrganisationId(reference)))
                        .ifPresent(partner -> register(from, tenant, partner, name, admission.party()));
            }
        }
    }

    private void register(
            OrganisationId patron, OrganisationId brand, Organisation partner, String name, String party) {
        // the operators may have admitted it in the same moment, under another party
        if (organisations.party(partner.id(), brand, "partner", party).id().equals(party)) {
            String parent = patron.equals(brand)
                    ? ""
                    : organisations
                            .findParty(patron, brand, PartyScope.ANY)
                            .orElseThrow()
                            .id();
            partners.add(brand, party, name, parent, unitOfWork.now());
        }
        requests.admitted(brand, partner.id());
    }
}
