package com.jitrace.app.organisation.tenancy;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a thread's last change of an organisation's database uncommitted, so that the caller can add to that transaction what is known only
 * afterwards, such as the answer to a request.
 *
 * <p>A thread has one transaction at a time. So if the work goes on to a further one, the held change is committed early. The caller's marker is then
 * written with it, or before the first change of another database. Either all of the work is committed together with what {@link #commit} adds, or the
 * marker shows that a part of it may be.
 */
public final class DeferredCommit implements AutoCloseable {
    private final Databases databases;
    private final OrganisationId organisation;
    private final Runnable marker;
    private @Nullable Transaction held;
    private boolean marked;
    private boolean workCommitted;

    DeferredCommit(Databases databases, OrganisationId organisation, Runnable marker) {
        this.databases = databases;
        this.organisation = organisation;
        this.marker = marker;
    }

    /** Whether the marker was committed. */
    public boolean isMarked() {
        return marked;
    }

    /** Whether a part of the work was committed before {@link #commit}, or may have been. */
    public boolean hasCommittedWork() {
        return workCommitted;
    }

    /** Whether the work has changed nothing so far. */
    public boolean hasNoChanges() {
        return held == null && !marked && !workCommitted;
    }

    void noteCommitOfWork() {
        workCommitted = true;
    }

    /** Commits the held change together with this one, or this one alone if none is held. Later transactions commit as usual. */
    public void commit(Runnable last) {
        databases.endLateCommit();
        if (held == null) {
            write(last);
        } else {
            commitHeld(last).runActionsAfterCommit();
        }
    }

    /** Rolls back the held change, if there is one. Later transactions commit as usual. */
    @Override
    public void close() {
        databases.endLateCommit();
        Transaction left = held;
        held = null;
        if (left != null) {
            left.close();
        }
    }

    boolean holdsChangesOf(String database) {
        return organisation.databaseName().equals(database);
    }

    void hold(Transaction transaction) {
        // the work has returned, so what its caller does with entities must not be stored
        transaction.session().clear();
        held = transaction;
    }

    /** Commits the held change with the marker. An action after the commit may make a change that is held and committed in its turn. */
    public void commitEarly() {
        while (held != null) {
            noteCommitOfWork();
            Transaction committed = commitHeld(marked ? () -> {} : marker);
            marked = true;
            committed.runActionsAfterCommit();
        }
    }

    /** Commits the marker in a transaction of its own. */
    void mark() {
        write(marker);
        if (held != null) {
            commitHeld(() -> {});
        }
        marked = true;
    }

    private Transaction commitHeld(Runnable addition) {
        Transaction transaction = Objects.requireNonNull(held);
        held = null;
        try (transaction) {
            databases.withCurrent(transaction.session(), () -> {
                addition.run();
                return true;
            });
            transaction.commit();
        }
        return transaction;
    }

    private void write(Runnable change) {
        databases.inTransaction(organisation, () -> {
            change.run();
            return true;
        });
    }
}
