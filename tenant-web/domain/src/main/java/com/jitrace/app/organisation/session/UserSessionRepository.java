package com.jitrace.app.organisation.session;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.RestoredControlLinkOwner;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Optional;
import org.hibernate.Session;

/** Reads and writes the table {@code kept_session} in the open database. */
@Dependent
public class UserSessionRepository implements RestoredControlLinkOwner {

    /** For so long a sign-in or a second factor is enough for sensitive steps. */
    public static final Duration RECENT = Duration.ofMinutes(10);

    private final Session session;

    @Inject
    UserSessionRepository(Session session) {
        this.session = session;
    }

    /** Whether the password or a second factor was given lately in this session. */
    public boolean isRecent(String sessionHash, long now) {
        return Sql.of(
                                "SELECT COUNT(*) FROM kept_session WHERE secret_hash = ? AND GREATEST(signed_in_at, confirmed_at) >= ?",
                                sessionHash,
                                now - RECENT.toMillis())
                        .number(session)
                > 0;
    }

    void deleteUnseenSince(long since) {
        session.createMutationQuery("delete from UserSession s where s.seenAt < :oldest")
                .setParameter("oldest", since)
                .executeUpdate();
    }

    void insert(UserSession keptSession) {
        session.persist(keptSession);
    }

    Optional<UserSession> findSession(String id) {
        return Optional.ofNullable(session.find(UserSession.class, id));
    }

    void delete(UserSession kept) {
        session.remove(kept);
    }

    public void confirm(String sessionHash, long now) {
        Sql.of("UPDATE kept_session SET confirmed_at = ? WHERE secret_hash = ?", now, sessionHash)
                .execute(session);
    }

    @Override
    public void endAfterRestore(OrganisationId organisation, long now) {
        Sql.of(
                        "DELETE FROM kept_session WHERE account_id IN (SELECT id FROM account WHERE organisation_id = ?)",
                        organisation.value())
                .execute(session);
    }
}
