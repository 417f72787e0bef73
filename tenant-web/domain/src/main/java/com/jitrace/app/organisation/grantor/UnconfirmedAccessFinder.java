package com.jitrace.app.organisation.grantor;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.List;

/** Finds the lasting access that has lost its grantor and waits for an administrator. */
@ApplicationScoped
public class UnconfirmedAccessFinder {
    public record Lapse(String notification, String page, AccessGrantor grantor) {}

    private final Instance<LongLivedAccessKind> kinds;
    private final AccessGrantorValidityQueries accessGrantorValidityQueries;

    @Inject
    UnconfirmedAccessFinder(
            @Any Instance<LongLivedAccessKind> kinds, AccessGrantorValidityQueries accessGrantorValidityQueries) {
        this.kinds = kinds;
        this.accessGrantorValidityQueries = accessGrantorValidityQueries;
    }

    public List<Lapse> of(OrganisationId organisation) {
        return kinds.stream()
                .flatMap(kind -> kind.grantors(organisation).stream()
                        .filter(grantor -> !accessGrantorValidityQueries.holds(grantor))
                        .map(grantor -> new Lapse(kind.notification(), kind.page(), grantor)))
                .toList();
    }
}
