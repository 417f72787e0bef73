package com.jitrace.app.organisation.link;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Reads and writes the table {@code secret_link} in the open database. */
@Dependent
class SecretLinkRepository {
    private final Session session;

    @Inject
    SecretLinkRepository(Session session) {
        this.session = session;
    }

    void insert(String hash, NewSecretLink link, long now, long expiresAt) {
        Sql.of(
                        "INSERT INTO secret_link (hash, purpose, subject, detail, organisation_id, account_id, generation, key_line,"
                                + " pending, created_at, expires_at) VALUES (?)",
                        List.of(
                                hash,
                                link.purpose.name(),
                                link.subject,
                                link.detail,
                                link.organisationId,
                                link.accountId,
                                link.generation,
                                link.keyLine,
                                link.pending,
                                now,
                                expiresAt))
                .execute(session);
    }

    Optional<SecretLink> findOpen(SecretLinkPurpose purpose, String hash, long now) {
        return listOpen(purpose, Sql.of("hash = ? AND NOT pending", hash), now).stream()
                .findFirst();
    }

    List<SecretLink> listOpen(SecretLinkPurpose purpose, List<String> subjects, long now) {
        return listOpen(purpose, Sql.of("subject IN (?)", subjects), now);
    }

    List<SecretLink> listPending(SecretLinkPurpose purpose, long now) {
        return listOpen(purpose, Sql.of("pending"), now);
    }

    private List<SecretLink> listOpen(SecretLinkPurpose purpose, Sql which, long now) {
        return Sql.of("SELECT * FROM secret_link WHERE ? AND ? ORDER BY created_at", which, isOpen(purpose, now))
                .list(session, SecretLink.class);
    }

    private static Sql isOpen(SecretLinkPurpose purpose, long now) {
        return Sql.of(
                "purpose = ? AND ended_at = 0 AND expires_at > ? AND uses < ?", purpose.name(), now, purpose.usesMax());
    }

    long count(SecretLinkPurpose purpose, String subject) {
        return Sql.of("SELECT COUNT(*) FROM secret_link WHERE purpose = ? AND subject = ?", purpose.name(), subject)
                .number(session);
    }

    boolean countUse(SecretLink link, long now) {
        return Sql.of(
                                "UPDATE secret_link SET uses = uses + 1 WHERE hash = ? AND ?",
                                link.hash(),
                                isOpen(link.purpose(), now))
                        .update(session)
                > 0;
    }

    void confirm(SecretLink link) {
        Sql.of("UPDATE secret_link SET pending = FALSE WHERE hash = ?", link.hash())
                .execute(session);
    }

    void setGrantor(SecretLink link, String accountId, int generation, String keyLine) {
        Sql.of(
                        "UPDATE secret_link SET account_id = ?, generation = ?, key_line = ? WHERE hash = ?",
                        accountId,
                        generation,
                        keyLine,
                        link.hash())
                .execute(session);
    }

    void endOfSubject(SecretLinkPurpose purpose, String subject, long now) {
        end(Sql.of("purpose = ? AND subject = ?", purpose.name(), subject), now);
    }

    void endOfAccounts(List<String> accountIds, long now) {
        end(Sql.of("account_id IN (?)", accountIds), now);
    }

    void endOfKey(String accountId, String keyLine, long now) {
        end(Sql.of("account_id = ? AND key_line = ?", accountId, keyLine), now);
    }

    void endOfPurposes(List<String> purposes, String organisationId, long now) {
        end(Sql.of("organisation_id = ? AND purpose IN (?)", organisationId, purposes), now);
    }

    private void end(Sql which, long now) {
        Sql.of("UPDATE secret_link SET ended_at = ? WHERE ? AND ended_at = 0", now, which)
                .execute(session);
    }
}
