package com.jitrace.app.organisation.site;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hibernate.Session;

/** The table of sites in one database, in the caller's transaction. */
@Dependent
public class SiteRepository {

    private static final String COLUMNS = "id, party, kind, name, region, city, gln, link, closed, copied";
    private static final int ROWS_PER_INSERT_MAX = 200;

    private final Session session;

    @Inject
    SiteRepository(Session session) {
        this.session = session;
    }

    /** The sites that fit a condition on the table's columns, by name. */
    public List<Site> where(Sql condition, int rowsMax) {
        return Sql.of("SELECT " + COLUMNS + " FROM site WHERE ? ORDER BY name, id LIMIT ?", condition, rowsMax)
                .list(session, SiteRepository::site);
    }

    List<Site> where(Sql condition) {
        return where(condition, Integer.MAX_VALUE);
    }

    /** The number of open sites of each partner. */
    public Map<String, Long> countsByPartner(Sql condition) {
        return Sql.of("SELECT party, COUNT(*) FROM site WHERE closed = 0 AND ? GROUP BY party", condition)
                .sums(session);
    }

    /** Adds the sites, or replaces those with their ids. */
    void store(List<Site> sites) {
        for (int first = 0; first < sites.size(); first += ROWS_PER_INSERT_MAX) {
            Object[] rows = sites.subList(first, Math.min(sites.size(), first + ROWS_PER_INSERT_MAX)).stream()
                    .map(one -> List.of(
                            one.id(),
                            one.party(),
                            one.kind().name(),
                            one.name(),
                            one.region(),
                            one.city(),
                            one.gln(),
                            one.link(),
                            one.closed(),
                            !one.editable()))
                    .toArray();
            Sql.of("REPLACE INTO site (" + COLUMNS + ") VALUES (?)" + ", (?)".repeat(rows.length - 1), rows)
                    .execute(session);
        }
    }

    /** Replaces the copies of a partner's own shops in its brand's database. */
    boolean replaceCopies(String party, List<Site> shops) {
        List<Site> copies = shops.stream()
                .map(one -> new Site(
                        one.id(),
                        party,
                        one.kind(),
                        one.name(),
                        one.region(),
                        one.city(),
                        one.gln(),
                        one.link(),
                        false,
                        false))
                .toList();
        if (!copies.equals(where(Sql.of("party = ? AND copied = 1", party)))) {
            Sql.of("DELETE FROM site WHERE party = ? AND copied = 1", party).execute(session);
            store(copies);
        }
        return true;
    }

    private static Site site(ResultSet row) throws SQLException {
        return new Site(
                row.getString("id"),
                row.getString("party"),
                Site.Kind.valueOf(row.getString("kind")),
                row.getString("name"),
                row.getString("region"),
                row.getString("city"),
                row.getString("gln"),
                row.getString("link"),
                row.getBoolean("closed"),
                !row.getBoolean("copied"));
    }

    /** A query for the countries of the organisation's own open sites, as one text with blanks between them. */
    public static Sql ownCountries() {
        return Sql.of(
                "SELECT COALESCE(GROUP_CONCAT(DISTINCT LEFT(region, 2) SEPARATOR ' '), '') FROM site WHERE party = '' AND closed = 0");
    }

    List<Site> own() {
        return this.where(Sql.of("party = ''"));
    }

    List<Site> notCopied() {
        return this.where(Sql.of("copied = 0"));
    }

    List<Map.Entry<String, String>> staff() {
        return Sql.of("SELECT account_id, site_id FROM site_staff")
                .list(session, row -> Map.entry(row.getString("account_id"), row.getString("site_id")));
    }

    void assignStaff(Optional<Site> found, String account) {
        found.map(one -> Sql.of("REPLACE INTO site_staff (account_id, site_id) VALUES (?, ?)", account, one.id()))
                .orElseGet(() -> Sql.of("DELETE FROM site_staff WHERE account_id = ?", account))
                .execute(session);
    }

    /** The open sites that the brand has listed for its partners with a GLN. */
    public List<Site> ofPartnersWithGln() {
        return where(Sql.of("closed = 0 AND copied = 0 AND gln <> '' AND party <> ''"), Integer.MAX_VALUE);
    }
}
