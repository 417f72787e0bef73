package com.jitrace.app.sync.readmodel;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.Map;
import java.util.Optional;
import org.hibernate.Session;

/** Reads and writes the tables {@code rm_authorisation}, {@code rm_licence} and {@code rm_own_key} in the open database. */
@Dependent
public class RightsQueries {

    private final Session session;

    @Inject
    RightsQueries(Session session) {
        this.session = session;
    }

    public long lastLicenceEnd() {
        return Sql.of("SELECT MAX(until_time) FROM rm_licence").number(session);
    }

    public Optional<CertifiedLicence> findLicence(String id) {
        return Optional.ofNullable(session.find(CertifiedLicence.class, id));
    }

    public Map<String, Long> lastLicenceEndByBrand() {
        Sql ends = Sql.of("SELECT brand, MAX(until_time) FROM rm_licence GROUP BY brand");
        return ends.sums(session);
    }

    public Optional<CertifiedAuthorisation> findAuthorisation(String id) {
        return Optional.ofNullable(session.find(CertifiedAuthorisation.class, id));
    }

    void storeOwnKey(String brand, String state) {
        Sql.of(
                        "INSERT INTO rm_own_key (brand, state) VALUES (?, ?) ON DUPLICATE KEY UPDATE state = ?",
                        brand,
                        state,
                        state)
                .execute(session);
    }

    Optional<String> ownKeyState() {
        return Sql.of("SELECT state FROM rm_own_key").texts(session).stream().findFirst();
    }
}
