package com.jitrace.app.organisation.account;

import com.jitrace.app.organisation.persistence.RowLocks;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import org.hibernate.Session;

/** Reads and writes the table {@code api_key} in the open database. */
@Dependent
class ApiKeyRepository {

    private final Session session;

    @Inject
    ApiKeyRepository(Session session) {
        this.session = session;
    }

    void revokeAll(String accountId, long now) {
        session.createQuery("from ApiKey k where k.accountId = :account and k.revokedAt = 0", ApiKey.class)
                .setParameter("account", accountId)
                .list()
                .forEach(key -> key.revoke(now));
    }

    Optional<ApiKeyAuthenticator.Found> findWithHolder(String hash) {
        return session.createQuery(
                        "select k, a, o.name from ApiKey k join Account a on a.id = k.accountId join Organisation o on o.id = a.organisationId where k.hash = :hash",
                        ApiKeyAuthenticator.Found.class)
                .setParameter("hash", hash)
                .uniqueResultOptional();
    }

    Optional<ApiKey> lockAmong(List<ApiKey> among, String id) {

        return among.stream()
                .filter(key -> key.id().equals(id))
                .findFirst()
                .flatMap(key -> RowLocks.lock(session, ApiKey.class, key.hash()));
    }

    List<ApiKey> ofAccounts(List<String> owners) {
        return session.createQuery(
                        "from ApiKey k where k.accountId in (:owners) order by k.createdAt desc", ApiKey.class)
                .setParameterList("owners", owners)
                .list();
    }

    void deleteUnrevoked(String accountId) {
        Sql.of("DELETE FROM api_key WHERE account_id = ? AND revoked_at = 0", accountId)
                .execute(session);
    }

    void insert(ApiKey apiKey) {
        session.persist(apiKey);
    }

    Optional<ApiKey> find(String hash) {
        return Optional.ofNullable(session.find(ApiKey.class, hash));
    }

    int noteUse(String hash, long now) {
        return session.createMutationQuery("update ApiKey k set k.usedAt = :now where k.hash = :hash")
                .setParameter("now", now)
                .setParameter("hash", hash)
                .executeUpdate();
    }

    Optional<String> hashOf(String id) {
        return Sql.of("SELECT hash FROM api_key WHERE id = ?", id).first(session, row -> row.getString("hash"));
    }

    Optional<String> idOf(String hash) {
        return Sql.of("SELECT id FROM api_key WHERE hash = ?", hash).first(session, row -> row.getString("id"));
    }

    /** The id of the key that has replaced this one. */
    Optional<String> successorOf(String id) {
        return Sql.of("SELECT successor FROM api_key WHERE id = ? AND successor <> ''", id)
                .first(session, row -> row.getString("successor"));
    }

    void eraseLabels(String accountId) {
        Sql.of("UPDATE api_key SET label = '' WHERE account_id = ?", accountId).execute(session);
    }
}
