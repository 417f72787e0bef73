package com.jitrace.app.organisation.persistence;

import jakarta.persistence.LockModeType;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.hibernate.LockMode;
import org.hibernate.Session;
import org.hibernate.engine.spi.SessionImplementor;
import org.hibernate.query.SelectionQuery;

/**
 * Locks rows until the transaction ends, and returns their current values. Hibernate alone would keep the values of an entity that the
 * transaction has read before, and a change based on those would overwrite another transaction's.
 */
public final class RowLocks {
    private RowLocks() {}

    public static <E> Optional<E> lock(Session session, Class<E> type, Object id) {
        Supplier<List<E>> row =
                () -> Optional.ofNullable(session.find(type, id, LockModeType.PESSIMISTIC_WRITE)).stream()
                        .toList();
        return withCurrentValues(session, type, row).stream().findFirst();
    }

    public static <E> List<E> lockAll(Session session, Class<E> type, SelectionQuery<E> query) {
        return withCurrentValues(session, type, query.setLockMode(LockModeType.PESSIMISTIC_WRITE)::list);
    }

    private static <E> List<E> withCurrentValues(Session session, Class<E> type, Supplier<List<E>> lockRows) {
        Set<E> readBefore = Collections.newSetFromMap(new IdentityHashMap<>());
        // Hibernate 7.4 fails to list the entities of an empty session
        if (session.getStatistics().getEntityCount() > 0) {
            readBefore.addAll(session.getManagedEntities(type));
        }
        if (!readBefore.isEmpty()) {
            // reading them again would drop this transaction's own changes
            session.flush();
        }
        List<E> locked = lockRows.get();
        locked.stream().filter(readBefore::contains).forEach(entity -> readAgain(session, entity));
        return locked;
    }

    /** Hibernate refreshes an entity that it knows to be locked by a plain read, which in MySQL sees the transaction's old snapshot. */
    private static void readAgain(Session session, Object entity) {
        session.unwrap(SessionImplementor.class)
                .getPersistenceContext()
                .getEntry(entity)
                .setLockMode(LockMode.READ);
        session.refresh(entity, LockModeType.PESSIMISTIC_WRITE);
    }
}
