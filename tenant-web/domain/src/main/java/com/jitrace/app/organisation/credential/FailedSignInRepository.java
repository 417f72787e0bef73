package com.jitrace.app.organisation.credential;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import org.hibernate.Session;

/** The wrong tries for each name and subnet, in the control database. Times are milliseconds since 1970. */
@Dependent
class FailedSignInRepository {
    record Failures(int tries, long lastAt) {}

    private final Session session;

    @Inject
    FailedSignInRepository(Session session) {
        this.session = session;
    }

    /** Adds the row if it is missing. */
    Failures lock(String nameHash, String net, long now) {
        Sql.of(
                        "INSERT INTO wrong_try (name_hash, net, tries, last_at) VALUES (?, ?, 0, ?) ON DUPLICATE KEY UPDATE tries = tries",
                        nameHash,
                        net,
                        now)
                .execute(session);
        return Sql.of("SELECT tries, last_at FROM wrong_try WHERE name_hash = ? AND net = ?", nameHash, net)
                .list(session, Failures.class)
                .getFirst();
    }

    long countOfAllNets(String nameHash) {
        return Sql.of("SELECT SUM(tries) FROM wrong_try WHERE name_hash = ?", nameHash)
                .number(session);
    }

    void addTry(String nameHash, String net, long now) {
        Sql.of(
                        "UPDATE wrong_try SET tries = tries + 1, last_at = ? WHERE name_hash = ? AND net = ?",
                        now,
                        nameHash,
                        net)
                .execute(session);
    }

    void delete(String nameHash, String net) {
        Sql.of("DELETE FROM wrong_try WHERE name_hash = ? AND net = ?", nameHash, net)
                .execute(session);
    }

    void deleteBefore(long time) {
        Sql.of("DELETE FROM wrong_try WHERE last_at < ?", time).execute(session);
    }
}
