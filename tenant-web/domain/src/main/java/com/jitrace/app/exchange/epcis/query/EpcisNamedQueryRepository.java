package com.jitrace.app.exchange.epcis.query;

import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** The named queries in the open database. */
@Dependent
public class EpcisNamedQueryRepository {
    private final Session session;

    @Inject
    EpcisNamedQueryRepository(Session session) {
        this.session = session;
    }

    List<EpcisNamedQueryService.NamedQuery> all() {
        return where(Sql.of("TRUE"));
    }

    Optional<EpcisNamedQueryService.NamedQuery> find(String name) {
        return where(Sql.of("name = ?", Sql.ascii(name))).stream().findFirst();
    }

    /** The names of all; no other transaction can add one meanwhile. */
    List<String> lockAll() {
        return Sql.of("SELECT name FROM epcis_query FOR UPDATE").texts(session);
    }

    /** Keeps it from being deleted meanwhile; false if there is none. */
    public boolean lock(String name) {
        return !Sql.of("SELECT name FROM epcis_query WHERE name = ? FOR UPDATE", Sql.ascii(name))
                .texts(session)
                .isEmpty();
    }

    void insert(String name, JsonObject definition) {
        Sql.of("INSERT INTO epcis_query (name, definition) VALUES (?, ?)", name, definition.toString())
                .execute(session);
    }

    void delete(String name) {
        Sql.of("DELETE FROM epcis_query WHERE name = ?", name).execute(session);
    }

    boolean hasSubscriptions(String name) {
        return Sql.of("SELECT COUNT(*) FROM epcis_subscription WHERE query_name = ?", name)
                        .number(session)
                > 0;
    }

    private List<EpcisNamedQueryService.NamedQuery> where(Sql condition) {
        return Sql.of("SELECT name, definition FROM epcis_query WHERE ? ORDER BY name", condition)
                .list(
                        session,
                        row -> new EpcisNamedQueryService.NamedQuery(
                                row.getString("name"), JsonFactory.read(row.getString("definition"))));
    }
}
