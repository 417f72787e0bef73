package com.jitrace.app.passport.grant;

import com.jitrace.app.organisation.credential.Secrets;
import com.jitrace.app.organisation.grantor.Grantor;
import com.jitrace.app.organisation.grantor.GrantorFactQueries;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.passport.subject.PassportSubject;
import com.jitrace.app.passport.version.Audience;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Reads and writes the table {@code passport_grant} in the open database. */
@Dependent
class PassportGrantRepository {

    private final Session session;

    @Inject
    PassportGrantRepository(Session session) {
        this.session = session;
    }

    List<PassportGrant> inForce(long now, Sql which) {
        return Sql.of(
                        "SELECT id, holder, audience, subject_name, created_at, ends_at, " + GrantorFactQueries.COLUMNS
                                + " FROM passport_grant WHERE revoked = 0 AND ends_at > ? AND ?",
                        now,
                        which)
                .list(
                        session,
                        row -> new PassportGrant(
                                row.getString("id"),
                                row.getString("holder"),
                                Audience.valueOf(row.getString("audience")),
                                row.getString("subject_name"),
                                row.getLong("created_at"),
                                row.getLong("ends_at"),
                                GrantorFactQueries.read(row)));
    }

    void insert(PassportGrant grant, String key, String audience, Optional<PassportSubject> covered, long now) {
        Sql.of(
                        "INSERT INTO passport_grant (id, token_hash, holder, audience, subject, subject_name, created_at, ends_at, revoked, "
                                + GrantorFactQueries.COLUMNS + ") VALUES (?, 0, ?)",
                        List.of(
                                grant.id(),
                                Secrets.sha256(key),
                                grant.holder(),
                                audience,
                                covered.map(PassportSubject::key).orElse(""),
                                grant.covers(),
                                now,
                                grant.endsAt()),
                        GrantorFactQueries.values(grant.grantor()))
                .execute(session);
    }

    List<PassportGrant> list(long now, String text, int rowsMax, int offset) {
        return inForce(
                now,
                Sql.of(
                        "holder LIKE ? ORDER BY created_at DESC, id LIMIT ? OFFSET ?",
                        Sql.containing(text),
                        rowsMax,
                        offset));
    }

    List<PassportGrant> lock(long now, String id) {
        return inForce(now, Sql.of("id = ? FOR UPDATE", Sql.ascii(id)));
    }

    List<PassportGrant> findByToken(String key, PassportSubject subject, long now) {
        Sql ofKey = Sql.of(
                "token_hash = ? AND (subject = '' OR subject IN (?))", Secrets.sha256(key.strip()), subject.keys());
        return inForce(now, ofKey);
    }

    List<Grantor> grantors(long now) {
        return Sql.of(
                        "SELECT DISTINCT " + GrantorFactQueries.COLUMNS
                                + " FROM passport_grant WHERE revoked = 0 AND ends_at > ?",
                        now)
                .list(session, GrantorFactQueries::read);
    }
}
