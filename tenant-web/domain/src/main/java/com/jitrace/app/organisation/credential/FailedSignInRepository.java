package com.jitrace.app.organisation.credential;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import org.hibernate.Session;

/**
 * Slows guessing down. Failures are counted by name and subnet, so they slow down only their own subnet, and an unknown name is treated like a
 * known one.
 */
@ApplicationScoped
public class FailedSignInRepository {
    private static final int FREE_TRIES = 5;

    /** After so many wrong tries from all nets together, each net has one try and then the longest delay. */
    public static final int ALL_NETS_TRIES_MAX = 50;

    private static final long DELAY_SECONDS_MAX = 900;
    private static final Duration REMEMBERED = Duration.ofDays(1);

    private final Databases databases;
    private final Clock clock;
    private final Session session;

    @Inject
    FailedSignInRepository(Databases databases, Clock clock, Session session) {
        this.databases = databases;
        this.clock = clock;
        this.session = session;
    }

    /** Counts a try before it is judged, so that simultaneous ones all count. Returns 0, or the seconds to wait when no try is allowed now. */
    public long take(String name, String net) {
        String hash = SecretTokens.sha256(name);
        long now = clock.millis();
        return databases.inControlTransaction(() -> {
            // also locks the row
            Sql.of(
                            "INSERT INTO wrong_try (name_hash, net, tries, last_at) VALUES (?, ?, 0, ?) ON DUPLICATE KEY UPDATE tries = tries",
                            hash,
                            net,
                            now)
                    .execute(session);
            long all = Sql.of("SELECT SUM(tries) FROM wrong_try WHERE name_hash = ?", hash)
                    .number(session);
            long wait = Sql.of("SELECT tries, last_at FROM wrong_try WHERE name_hash = ? AND net = ?", hash, net)
                    .list(
                            session,
                            row -> delaySeconds(row.getInt("tries"), all)
                                    - Math.max(0, now - row.getLong("last_at")) / 1000)
                    .getFirst();
            if (wait <= 0) {
                Sql.of(
                                "UPDATE wrong_try SET tries = tries + 1, last_at = ? WHERE name_hash = ? AND net = ?",
                                now,
                                hash,
                                net)
                        .execute(session);
            }
            return Math.max(0, wait);
        });
    }

    private static long delaySeconds(int tries, long ofAllNets) {
        if (tries > 0 && ofAllNets >= ALL_NETS_TRIES_MAX) {
            return DELAY_SECONDS_MAX;
        }
        return tries < FREE_TRIES ? 0 : Math.min(DELAY_SECONDS_MAX, 2L << (tries - FREE_TRIES));
    }

    /** The try was right. */
    public void forgive(String name, String net) {
        delete(Sql.of("name_hash = ? AND net = ?", SecretTokens.sha256(name), net));
    }

    public void forgetOld() {
        delete(Sql.of("last_at < ?", clock.millis() - REMEMBERED.toMillis()));
    }

    private void delete(Sql which) {
        databases.inControlTransaction(() -> {
            Sql.of("DELETE FROM wrong_try WHERE ?", which).execute(session);
            return true;
        });
    }
}
