package com.jitrace.app.sync.projection;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import java.util.Optional;

/** Every batch belongs to this organisation. */
public final class OwnedByOne extends BatchOwnerRepository {
    private final OrganisationId organisation;

    public OwnedByOne(Databases databases, OrganisationId organisation) {
        super(databases);
        this.organisation = organisation;
    }

    @Override
    public Optional<OrganisationId> owner(String ref) {
        return Optional.of(organisation);
    }
}
