package com.jitrace.app.goods.code;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Finds the address in the links of a brand's new labels: its own domain, or else the platform's. */
@ApplicationScoped
public class LabelAddressFinder {
    private final Databases databases;
    private final BaseUrl platform;
    private final LabelDomainQueries labelDomainQueries;

    @Inject
    LabelAddressFinder(Databases databases, BaseUrl platform, LabelDomainQueries labelDomainQueries) {
        this.databases = databases;
        this.platform = platform;
        this.labelDomainQueries = labelDomainQueries;
    }

    /** Call it outside transactions. */
    public BaseUrl of(OrganisationId brand) {

        return databases
                .readOnlyControl(() -> labelDomainQueries.hostOnLabels(brand))
                .map(platform::withHost)
                .orElse(platform);
    }
}
