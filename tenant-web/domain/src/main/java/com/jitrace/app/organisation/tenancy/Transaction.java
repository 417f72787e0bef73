package com.jitrace.app.organisation.tenancy;

import jakarta.persistence.EntityManagerFactory;
import jakarta.transaction.Status;
import jakarta.transaction.SystemException;
import jakarta.transaction.UserTransaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import org.hibernate.ConnectionAcquisitionMode;
import org.hibernate.ConnectionReleaseMode;
import org.hibernate.Session;
import org.hibernate.SessionFactory;

/** One open transaction of this thread, with its session. Closing it rolls back what was not committed. */
final class Transaction implements AutoCloseable {
    static final int SECONDS_MAX = 120;
    private static final String CHANGED = "jitrace.changed";
    private static final Pattern QUERY = Pattern.compile("[\\s(]*(select|with)\\b", Pattern.CASE_INSENSITIVE);

    private final UserTransaction jta;
    private final Session session;
    private final List<Runnable> afterCommit = new ArrayList<>();
    private boolean changedByHibernate;
    private Optional<OrganisationId> organisation = Optional.empty();

    private Transaction(UserTransaction jta, EntityManagerFactory unit, String database) {
        this.jta = jta;
        UnaryOperator<String> inspector = this::inspect;
        this.session = unit.unwrap(SessionFactory.class)
                .withOptions()
                .tenantIdentifier((Object) database)
                .statementInspector(inspector)
                .openSession();
    }

    static Transaction begin(UserTransaction jta, EntityManagerFactory unit, String database) {
        try {
            refuseSecond(jta, database);
            jta.setTransactionTimeout(SECONDS_MAX);
            jta.begin();
        } catch (Exception e) {
            throw asUnchecked(e);
        }
        try {
            return new Transaction(jta, unit, database);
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
    static void noteChange(Session session) {
        session.setProperty(CHANGED, true);
    }

    private String inspect(String sql) {
        changedByHibernate |= !QUERY.matcher(sql).lookingAt();
        return sql;
    }

    void belongsTo(OrganisationId owner) {
        organisation = Optional.of(owner);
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
        return changedByHibernate || session.getProperties().containsKey(CHANGED);
    }

    void afterCommit(Runnable action) {
        afterCommit.add(action);
    }

    void commit() {
        session.flush();
        try {
            jta.commit();
        } catch (Exception e) {
            throw asUnchecked(e);
        }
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
