package com.jitrace.app.sync.projection;

import com.jitrace.app.organisation.partner.Partners;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.testing.TestApplication;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Specializes;
import jakarta.inject.Inject;
import java.util.List;

/** Projects no blocks for the organisations that finished test classes left behind. */
@Specializes
@ApplicationScoped
public class PresentSlices extends Slices {
    @Inject
    PresentSlices(Organisations organisations, Partners partners) {
        super(organisations, partners);
    }

    @Override
    List<OrganisationId> organisations() {
        return super.organisations().stream()
                .filter(TestApplication.running()::isPresent)
                .toList();
    }
}
