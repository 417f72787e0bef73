package com.jitrace.app.organisation.site;

import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.event.Subscriber;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;

/** Copies a partner's own shops to its brands, for their consumers' pages. Its warehouses stay with it. */
@ApplicationScoped
class CopyingShops implements Subscriber {
    private final Databases databases;
    private final Organisations organisations;

    @Inject
    CopyingShops(Databases databases, Organisations organisations) {
        this.databases = databases;
        this.organisations = organisations;
    }

    @Override
    public String name() {
        return "shop-copies";
    }

    /** An authorisation may come from a new brand. */
    @Override
    public Set<String> types() {
        return Set.of(SitesChanged.TYPE, "entry.authorise");
    }

    @Override
    public Result handle(OrganisationId organisation, StoredEvent event) {
        List<Party> parties = organisations.parties(organisation).stream()
                .filter(party -> !party.tenant().equals(organisation))
                .toList();
        if (!parties.isEmpty()) {
            List<Site> shops =
                    databases.of(organisation, session -> new SiteRows(session).where(Sql.of("party = ''"))).stream()
                            .filter(Site::sells)
                            .toList();
            parties.forEach(party ->
                    databases.of(party.tenant(), session -> new SiteRows(session).replaceCopies(party.id(), shops)));
        }
        return Result.DONE;
    }
}
