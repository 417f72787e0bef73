package com.jitrace.app.goods.transport;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.persistence.RowLocks;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;
import org.hibernate.annotations.processing.HQL;
import org.hibernate.query.SelectionQuery;

/** The transports in the open database of a brand. Lists are SQL, because callers compose their conditions. */
public interface TransportRepository {
    Session session();

    /** Writes the row at once, because its items refer to it. */
    default void add(TransportEntity transport) {
        session().persist(transport);
        session().flush();
    }

    /** Lets a transport be found by its id, and by this forwarder. Unlike the other methods, it works in the control database. */
    default void announce(String id, OrganisationId brand, PartyId forwarder, long now) {
        Sql.of(
                        "REPLACE INTO transport_brand (id, brand_id, forwarder, changed_at) VALUES (?)",
                        List.of(id, brand.value(), forwarder, now))
                .execute(session());
    }

    /** Each change of a transport begins with this. */
    default Optional<TransportEntity> lock(String id) {
        return RowLocks.lock(session(), TransportEntity.class, id);
    }

    /** Those of these that have points which are in no leg. */
    default List<TransportEntity> lockUnsealed(List<String> ids) {
        return RowLocks.lockAll(session(), TransportEntity.class, unsealed(ids));
    }

    @HQL("from TransportEntity where id in :ids and points > sealed order by id")
    SelectionQuery<TransportEntity> unsealed(List<String> ids);

    default Optional<Transport> find(String id) {
        return where(Sql.of("id = ?", id)).stream().findFirst();
    }

    default List<Transport> where(Sql rest) {
        return Sql.of("SELECT * FROM transport WHERE ?", rest).list(session(), Transport.class);
    }

    default long nextDueAt() {
        Sql first = Sql.of(
                "SELECT LEAST((SELECT COALESCE(MIN(seal_due), ?) FROM transport WHERE seal_due > 0),"
                        + " (SELECT COALESCE(MIN(due_at), ?) FROM transport_note WHERE leaf_index = 0))",
                ScheduledTask.NEVER,
                ScheduledTask.NEVER);
        return first.number(session());
    }

    default List<String> dueForSealing(long now, int rowsMax) {
        return Sql.of("SELECT id FROM transport WHERE seal_due BETWEEN 1 AND ? LIMIT ?", now, rowsMax)
                .texts(session());
    }
}
