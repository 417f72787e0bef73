package com.jitrace.app.exchange.epcis.query;

import com.jitrace.app.exchange.epcis.format.EpcisException;
import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.json.JsonObject;
import java.util.List;
import org.hibernate.Session;

/** Keeps the named queries of the signed-in user's organisation. Its methods throw {@link EpcisException}. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class NamedQueryService {
    static final int QUERIES_MAX = 100;

    public record NamedQuery(String name, JsonObject definition) {}

    private final UnitOfWork unitOfWork;
    private final Session session;

    @Inject
    NamedQueryService(UnitOfWork unitOfWork, Session session) {
        this.unitOfWork = unitOfWork;
        this.session = session;
    }

    public NamedQuery save(String name, JsonObject definition) {
        if (!name.matches("\\w[\\w.-]{0,99}")) {
            throw EventQuery.wrong("The name of a query has 1 to 100 letters, digits, dots, hyphens and underscores.");
        }
        EventQuery unused = new EventQuery(EventQuery.parameters(definition), link -> List.of());
        return unitOfWork.inTransaction(() -> {
            List<String> names =
                    Sql.of("SELECT name FROM epcis_query FOR UPDATE").texts(session);
            if (names.contains(name) || names.size() >= QUERIES_MAX) {
                throw new EpcisException(
                        EpcisException.Kind.EXISTS,
                        names.contains(name)
                                ? "A query has this name. Delete it, or choose another."
                                : "You have " + QUERIES_MAX + " queries. Delete one first.");
            }
            Sql.of("INSERT INTO epcis_query (name, definition) VALUES (?, ?)", name, definition.toString())
                    .execute(session);
            return new NamedQuery(name, definition);
        });
    }

    public List<NamedQuery> all() {
        return where(Sql.of("TRUE"));
    }

    public NamedQuery named(String name) {
        return where(Sql.of("name = ?", Sql.ascii(name))).stream()
                .findFirst()
                .orElseThrow(() -> EpcisException.notFound("query"));
    }

    private List<NamedQuery> where(Sql condition) {
        return unitOfWork.inTransaction(() -> Sql.of(
                        "SELECT name, definition FROM epcis_query WHERE ? ORDER BY name", condition)
                .list(
                        session,
                        row -> new NamedQuery(row.getString("name"), JsonFactory.read(row.getString("definition")))));
    }

    /** Refused while it has subscriptions, which only administrators end. */
    public void delete(String name) {
        String known = named(name).name();
        unitOfWork.inTransaction(() -> {
            Sql.of("DELETE FROM epcis_query WHERE name = ?", known).execute(session);
            if (Sql.of("SELECT COUNT(*) FROM epcis_subscription WHERE query_name = ?", known)
                            .number(session)
                    > 0) {
                throw new EpcisException(
                        EpcisException.Kind.EXISTS, "The query has subscriptions. Ask an administrator to delete it.");
            }
            return true;
        });
    }
}
