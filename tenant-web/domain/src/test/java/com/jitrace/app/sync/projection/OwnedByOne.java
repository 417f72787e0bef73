package com.jitrace.app.sync.projection;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.testing.TestApplication;
import java.util.Optional;
import org.hibernate.Session;

/** Every batch belongs to this organisation. */
public final class OwnedByOne extends CodeBatchIssuerRepository {
    private final OrganisationId organisation;

    public OwnedByOne(Databases databases, OrganisationId organisation) {
        super(databases, TestApplication.running().the(Session.class));
        this.organisation = organisation;
    }

    @Override
    public Optional<OrganisationId> owner(BatchRef ref) {
        return Optional.of(organisation);
    }
}
