package com.jitrace.app.organisation.tenancy;

import org.hibernate.Session;

/**
 * Lets a backup see several servers at one moment. A transaction that changes a further server shares the lock of one row there until its commit.
 * The backup takes these locks for itself while it begins its snapshots. The first server needs no gate: the moment is that of its snapshot.
 */
final class BackupCommitLock {
    private static final Sql SHARE = Sql.of("SELECT id FROM jitrace_lobby.commit_gate WHERE id = 1 LOCK IN SHARE MODE");

    private BackupCommitLock() {}

    static void pass(Transaction transaction, DatabasePlacement placement) {
        if (placement.server() != DatabaseServers.FIRST && transaction.hasChanges()) {
            share(transaction.session());
        }
    }

    /** Throws if the server has no gate. */
    static long share(Session session) {
        return SHARE.number(session);
    }
}
