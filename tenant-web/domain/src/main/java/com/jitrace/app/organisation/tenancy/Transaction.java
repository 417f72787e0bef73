package com.jitrace.app.organisation.tenancy;

import jakarta.persistence.EntityManagerFactory;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.UserTransaction;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.hibernate.ConnectionAcquisitionMode;
import org.hibernate.ConnectionReleaseMode;
import org.hibernate.Session;
import org.hibernate.SessionFactory;
import org.hibernate.engine.spi.SessionImplementor;

/** One open transaction of this thread, with its session. Closing it rolls back what was not committed. */
final class Transaction implements AutoCloseable {
    static final int SECONDS_MAX = 120;
    /** Other changes, such as those with a join, count as changes of all tables. */
    private static final Pattern CHANGE_OF_ONE_TABLE = Pattern.compile(
            "\\s*(?:insert(?: ignore)? into|replace into|delete(?: \\w+)? from|update) (\\w+)(?: \\w+| force index \\(\\w+\\))??\\s*(?:\\(|$|\\b(?:set|where|values|select)\\b)",
            Pattern.CASE_INSENSITIVE);

    private static final Pattern SOME_ROWS = Pattern.compile("\\w+:\\w+");
    private static final Pattern INSERT = Pattern.compile("\\s*insert\\b", Pattern.CASE_INSENSITIVE);
    private static final Pattern QUERY = Pattern.compile("[\\s(]*(select|with)\\b", Pattern.CASE_INSENSITIVE);

    private final UserTransaction jta;
    private final Session session;
    private final List<Runnable> afterCommit = new ArrayList<>();
    private final QueryCache cache;
    private final Set<String> changedTables = new HashSet<>();
    private Optional<OrganisationId> organisation = Optional.empty();
    private boolean announcesChanges;

    private Transaction(UserTransaction jta, QueryCache cache, EntityManagerFactory unit, String database) {
        this.cache = cache;
        this.jta = jta;
        UnaryOperator<String> inspector = this::inspect;
        this.session = unit.unwrap(SessionFactory.class)
                .withOptions()
                .tenantIdentifier((Object) database)
                .statementInspector(inspector)
                .openSession();
    }

    static Transaction begin(UserTransaction jta, QueryCache cache, EntityManagerFactory unit, String database) {
        try {
            refuseSecond(jta, database);
            jta.setTransactionTimeout(SECONDS_MAX);
            jta.begin();
            DatabaseDeadline.noteTransaction(true);
        } catch (Exception e) {
            throw asUnchecked(e);
        }
        try {
            return new Transaction(jta, cache, unit, database);
        } catch (RuntimeException e) {
            rollBack(jta);
            throw e;
        }
    }

    /** A session for queries outside a transaction; it keeps its connection until it is closed. */
    static Session sessionWithout(UserTransaction jta, EntityManagerFactory unit, String database) {
        try {
            refuseSecond(jta, database);
        } catch (SystemException e) {
            throw asUnchecked(e);
        }
        return unit.unwrap(SessionFactory.class)
                .withOptions()
                .tenantIdentifier((Object) database)
                .connectionHandling(ConnectionAcquisitionMode.AS_NEEDED, ConnectionReleaseMode.ON_CLOSE)
                .autoJoinTransactions(false)
                .openSession();
    }

    private static void refuseSecond(UserTransaction jta, String database) throws SystemException {
        if (jta.getStatus() != Status.STATUS_NO_TRANSACTION) {
            throw new IllegalStateException(
                    "one database per transaction: another one is at work on this thread, " + database + " must wait");
        }
    }

    /** For statements that go past Hibernate, which therefore cannot report them. */
    static void noteChange(Session session, String sql) {
        session.unwrap(SessionImplementor.class)
                .getJdbcSessionContext()
                .getStatementInspector()
                .inspect(sql);
    }

    private String inspect(String sql) {
        if (SOME_ROWS.matcher(sql).matches()) {
            changedTables.add(sql);
        } else if (!QUERY.matcher(sql).lookingAt()) {
            Matcher change = CHANGE_OF_ONE_TABLE.matcher(sql);
            String table = change.lookingAt() ? change.group(1) : QueryCache.ANY_TABLE;
            changedTables.add(table);
            if (!INSERT.matcher(sql).lookingAt()) {
                changedTables.add(table + QueryCache.OLD_ROWS);
            }
        }
        return sql;
    }

    void belongsTo(OrganisationId owner) {
        organisation = Optional.of(owner);
    }

    /** For a database that requests use, unlike one that is being migrated or rebuilt. */
    void announceChanges() {
        announcesChanges = true;
    }

    /** Empty in the control database. */
    Optional<OrganisationId> organisation() {
        return organisation;
    }

    Session session() {
        return session;
    }

    /** Whether it has sent a statement that changes rows. */
    boolean hasChanges() {
        return !changedTables.isEmpty();
    }

    void afterCommit(Runnable action) {
        afterCommit.add(action);
    }

    void commit() {
        session.flush();
        if (announcesChanges && hasChanges()) {
            cache.announce(session, changedTables);
        }
        cache.committing(session, changedTables, () -> {
            try {
                jta.commit();
            } catch (Exception e) {
                throw asUnchecked(e);
            }
        });
    }

    /** Call it when the transaction is committed and closed, because the actions may begin new ones. */
    void runActionsAfterCommit() {
        afterCommit.forEach(Runnable::run);
    }

    /** Ends the transaction before the session is closed, because both use the same connection. */
    @Override
    public void close() {
        try (session) {
            rollBack(jta);
        }
    }

    /** Does nothing when the transaction has ended. */
    private static void rollBack(UserTransaction jta) {
        DatabaseDeadline.noteTransaction(false);
        try {
            if (jta.getStatus() != Status.STATUS_NO_TRANSACTION) {
                jta.rollback();
            }
        } catch (SystemException e) {
            throw new IllegalStateException("the transaction could not be rolled back", e);
        }
    }

    private static RuntimeException asUnchecked(Exception e) {
        return e instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(e);
    }
}
