package com.jitrace.app.organisation.site;

import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.tenancy.Party;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** Finds an organisation's sites: those in its own database, and those that its brands listed for it. Call it outside transactions. */
@ApplicationScoped
public class Sites {
    private final Databases databases;
    private final Organisations organisations;

    @Inject
    Sites(Databases databases, Organisations organisations) {
        this.databases = databases;
        this.organisations = organisations;
    }

    /** Its own sites and, for a brand, the shops of its partners; by name. */
    public List<Site> all(OrganisationId self) {
        return where(self, Sql.of("TRUE"));
    }

    /** One of the organisation's own sites that is open, by its id or its GLN. */
    public Optional<Site> open(OrganisationId self, String idOrGln) {
        return where(
                        self,
                        Sql.of(
                                "closed = 0 AND ? <> '' AND (id = ? OR gln = ?)",
                                Sql.ascii(idOrGln),
                                Sql.ascii(idOrGln),
                                Sql.ascii(idOrGln)))
                .stream()
                .filter(site -> site.party().isEmpty())
                .findFirst();
    }

    /** The open site at which this person works. */
    public Optional<Site> of(SignedIn who) {
        return databases
                .of(
                        who.organisation(),
                        Sql.of("SELECT site_id FROM site_staff WHERE account_id = ?", who.accountId())::texts)
                .stream()
                .findFirst()
                .flatMap(id -> open(who.organisation(), id));
    }

    private List<Site> where(OrganisationId self, Sql condition) {
        List<Site> all = new ArrayList<>(databases.of(self, session -> new SiteRows(session).where(condition)));
        for (Party party : organisations.parties(self)) {
            if (!party.tenant().equals(self)) {
                Sql listed = Sql.of("party = ? AND copied = 0 AND ?", party.id(), condition);
                databases
                        .of(party.tenant(), session -> new SiteRows(session).where(listed))
                        .forEach(site -> all.add(site.seenByItsPartner()));
            }
        }
        all.sort(Comparator.comparing(Site::name, String.CASE_INSENSITIVE_ORDER));
        return all;
    }
}
