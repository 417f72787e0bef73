package com.jitrace.app.organisation.site;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** The sites in the open database, and who works at them. Lists are in the order of the names. */
@Dependent
public class SiteRepository {
    private final Session session;

    @Inject
    SiteRepository(Session session) {
        this.session = session;
    }

    /** The sites that fit a condition on the table's columns. Each component of {@link Site} is read from the column of its name. */
    public List<Site> where(Sql condition, int rowsMax) {
        return Sql.of(
                        "SELECT site.*, NOT copied AS editable FROM site WHERE ? ORDER BY name, id LIMIT ?",
                        condition,
                        rowsMax)
                .list(session, Site.class);
    }

    private List<Site> where(String condition, Object... values) {
        return where(Sql.of(condition, values), Integer.MAX_VALUE);
    }

    /** Adds the sites, or replaces those with their ids. A file brings thousands, so they are written in bulk. */
    void store(List<Site> sites) {
        Sql.insert(
                session,
                "REPLACE INTO site (id, party, kind, name, region, city, gln, link, closed, copied)",
                sites.stream()
                        .map(site -> List.of(
                                site.id(),
                                site.party(),
                                site.kind().name(),
                                site.name(),
                                site.region(),
                                site.city(),
                                site.gln(),
                                site.link(),
                                site.closed(),
                                !site.editable()))
                        .toList(),
                "");
    }

    void close(String id) {
        Sql.of("UPDATE site SET closed = 1 WHERE id = ? AND copied = 0", id).execute(session);
    }

    List<Site> all() {
        return where("TRUE");
    }

    List<Site> own() {
        return where("party = ''");
    }

    /** Its own sites, and those that it lists for its partners. */
    List<Site> editable() {
        return where("copied = 0");
    }

    Optional<Site> findEditable(String id) {
        return where("id = ? AND copied = 0", Sql.ascii(id)).stream().findFirst();
    }

    List<Site> open(String idOrGln) {
        return where("?", isOpen(idOrGln));
    }

    List<Site> openAndEditable(String idOrGln) {
        return where("copied = 0 AND ?", isOpen(idOrGln));
    }

    /** Those that the brand itself lists for a partner. */
    List<Site> listedFor(PartyId party) {
        return where("party = ? AND copied = 0", party.value());
    }

    List<Site> openListedFor(PartyId party, String idOrGln) {
        return where("party = ? AND copied = 0 AND ?", party.value(), isOpen(idOrGln));
    }

    /** Only those that count for the goods of the partner's other brands too. */
    List<Site> openListedForAnyBrand(PartyId party, String idOrGln) {
        return where("party = ? AND copied = 0 AND any_brand AND ?", party.value(), isOpen(idOrGln));
    }

    private static Sql isOpen(String idOrGln) {
        String name = Sql.ascii(idOrGln);
        return Sql.of("closed = 0 AND ? <> '' AND (id = ? OR gln = ?)", name, name, name);
    }

    /** Without the copies of partners' own shops. */
    public List<Site> openWithGln() {
        return where("closed = 0 AND copied = 0 AND gln <> ''");
    }

    public List<Site> openWithGlnForAnyBrand(PartyId party) {
        return where("any_brand AND closed = 0 AND gln <> '' AND party = ?", party.value());
    }

    /** The copies of a partner's own shops, in its brand's database. */
    List<Site> copiesOf(PartyId party) {
        return where("party = ? AND copied = 1", party.value());
    }

    void deleteCopiesOf(PartyId party) {
        Sql.of("DELETE FROM site WHERE party = ? AND copied = 1", party).execute(session);
    }

    /** Those of the organisation and of its partners, also closed ones. */
    public List<Site> onlineShops() {
        return where("kind = ?", Site.Kind.ONLINE_SHOP.name());
    }

    /** The number of open sites of each partner. */
    public Map<PartyId, Long> countsByPartner(Sql condition) {
        return Sql.of("SELECT party, COUNT(*) FROM site WHERE closed = 0 AND ? GROUP BY party", condition)
                .sumsBy(session, PartyId::new);
    }

    /** The id of each person's site, by the id of the account. */
    Map<String, String> siteIdsByAccount() {
        return Sql.of("SELECT account_id, site_id FROM site_staff")
                .list(session, row -> Map.entry(row.getString("account_id"), row.getString("site_id")))
                .stream()
                .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    Optional<String> siteIdOf(String accountId) {
        return Sql.of("SELECT site_id FROM site_staff WHERE account_id = ?", accountId)
                .first(session, row -> row.getString("site_id"));
    }

    void assignStaff(String accountId, String siteId) {
        Sql.of("REPLACE INTO site_staff (account_id, site_id) VALUES (?, ?)", accountId, siteId)
                .execute(session);
    }

    /** The open sites that the brand has listed for its partners with a GLN. */
    public List<Site> ofPartnersWithGln() {
        return where(Sql.of("closed = 0 AND copied = 0 AND gln <> '' AND party <> ''"), Integer.MAX_VALUE);
    }

    void removeStaff(String accountId) {
        Sql.of("DELETE FROM site_staff WHERE account_id = ?", accountId).execute(session);
    }
}
