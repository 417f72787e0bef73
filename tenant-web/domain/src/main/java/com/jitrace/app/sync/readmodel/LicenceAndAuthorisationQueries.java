package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.hibernate.Session;

/** Licences and authorisations, as the chain has them. */
@Dependent
public class LicenceAndAuthorisationQueries {
    /** What a cached query of authorisations depends on. */
    public static final String AUTHORISATIONS_TABLE = "rm_authorisation";

    /** @param untilTime milliseconds since 1970 */
    public record LicenceUse(String id, long granted, long issued, long untilTime) {}

    private final Session session;

    @Inject
    LicenceAndAuthorisationQueries(Session session) {
        this.session = session;
    }

    /** The condition that the party in this column has an authorisation in force. */
    public static Sql isAuthorised(Sql party, long now) {
        return hasAuthorisation(party, Sql.of("? BETWEEN held.from_time AND held.until_time", now));
    }

    /** The same for an authorisation that covers a product. */
    public static Sql isAuthorisedFor(Sql party, ProductId productId, long now) {
        return hasAuthorisation(
                party,
                Sql.of(
                        "? BETWEEN held.from_time AND held.until_time AND (held.products = '*' OR held.products LIKE ?)",
                        now,
                        Sql.containing(productId.value())));
    }

    /** The same for an authorisation that is in force or begins later. */
    public static Sql hasLastingAuthorisation(Sql party, long now) {
        return hasAuthorisation(party, Sql.of("held.until_time >= ?", now));
    }

    private static Sql hasAuthorisation(Sql party, Sql condition) {
        return Sql.of(
                "EXISTS (SELECT 1 FROM rm_authorisation held WHERE held.to_party = ? AND held.revoked_at = 0 AND ?)",
                party,
                condition);
    }

    /** The rows {@code id, name} of the brands that have a licence. */
    public static Sql licensedBrands() {
        return Sql.of("SELECT id, name FROM rm_party WHERE name IS NOT NULL AND id IN (SELECT brand FROM rm_licence)");
    }

    /** The licence that ends last comes first. */
    public List<LicenceUse> licenceUses() {
        return Sql.of(
                        "SELECT id, granted, issued, until_time FROM rm_licence ORDER BY until_time DESC, granted DESC, id")
                .list(session, LicenceUse.class);
    }

    public long codesGrantedBy(Collection<String> licences) {
        return Sql.of("SELECT SUM(granted) FROM rm_licence WHERE id IN (?)", licences)
                .number(session);
    }

    public long lastLicenceEnd() {
        return Sql.of("SELECT MAX(until_time) FROM rm_licence").number(session);
    }

    public Optional<CertifiedLicence> findLicence(String id) {
        return Optional.ofNullable(session.find(CertifiedLicence.class, id));
    }

    public Map<PartyId, Long> lastLicenceEndByBrand() {
        Sql ends = Sql.of("SELECT brand, MAX(until_time) FROM rm_licence GROUP BY brand");
        return ends.sumsBy(session, PartyId::new);
    }

    public Optional<CertifiedAuthorisation> findAuthorisation(String id) {
        return Optional.ofNullable(session.find(CertifiedAuthorisation.class, id));
    }
}
