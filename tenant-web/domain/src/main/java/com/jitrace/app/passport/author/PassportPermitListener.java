package com.jitrace.app.passport.author;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.event.DomainEventListener;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.partner.PartnershipChangedEvent;
import com.jitrace.app.organisation.partner.PartnershipState;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Set;

/** Deletes a permit with its partnership, so that a new partnership does not bring it back. */
@ApplicationScoped
class PassportPermitListener implements DomainEventListener {
    private final Databases databases;
    private final PassportPermitRepository passportPermitRepository;

    @Inject
    PassportPermitListener(Databases databases, PassportPermitRepository passportPermitRepository) {
        this.databases = databases;
        this.passportPermitRepository = passportPermitRepository;
    }

    @Override
    public String name() {
        return "passport-permits";
    }

    @Override
    public Set<String> types() {
        return Set.of(PartnershipChangedEvent.TYPE);
    }

    @Override
    public Result handle(OrganisationId brand, StoredEvent event) {
        PartnershipChangedEvent changed = event.as(PartnershipChangedEvent.class);
        return changed.state() != PartnershipState.ENDED
                ? Result.DONE
                : databases.inTransaction(brand, () -> {
                    passportPermitRepository.deleteOfParty(new PartyId(changed.party()));
                    return Result.DONE;
                });
    }
}
