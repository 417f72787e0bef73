package com.jitrace.app.organisation.signon;

import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Reads and writes the tables {@code identity_provider} and {@code provider_grant} in the open database. */
@Dependent
class IdentityProviderRepository {

    private final Session session;

    @Inject
    IdentityProviderRepository(Session session) {
        this.session = session;
    }

    void delete(String id) {
        Sql.of("DELETE FROM identity_provider WHERE organisation_id = ?", id).execute(session);
    }

    void insert(String id, IdentityProvider provider, String seal, String accountId, long now, int generation) {
        Sql.of(
                        "INSERT INTO identity_provider (organisation_id, issuer, client_id, sealed_secret, scopes, group_roles, set_by, set_at, generation, kind, group_claim) VALUES (?)",
                        List.of(
                                id,
                                provider.issuer(),
                                provider.clientId(),
                                seal,
                                provider.scopes(),
                                provider.groups().entrySet().stream()
                                        .map(one -> one.getKey() + "=" + one.getValue())
                                        .collect(Collectors.joining("\n")),
                                accountId,
                                now,
                                generation,
                                provider.kind().name(),
                                provider.claim()))
                .execute(session);
    }

    List<String> grantedAccounts(String id) {
        return Sql.of(
                        "SELECT a.id FROM provider_grant g JOIN account a ON a.id = g.account_id WHERE a.organisation_id = ?",
                        id)
                .texts(session);
    }

    void storeGrant(String accountId, String seal, long now) {
        Sql.of(
                        "REPLACE INTO provider_grant (account_id, sealed_token, vouched_at, asked_at) VALUES (?, ?, ?, ?)",
                        accountId,
                        seal,
                        now,
                        now)
                .execute(session);
    }

    void setToken(String seal, String accountId) {
        Sql.of("UPDATE provider_grant SET sealed_token = ? WHERE account_id = ?", seal, accountId)
                .execute(session);
    }

    void markAsked(long now, String accountId) {
        Sql.of("UPDATE provider_grant SET asked_at = ? WHERE account_id = ?", now, accountId)
                .execute(session);
    }

    void deleteGrant(String accountId) {
        Sql.of("DELETE FROM provider_grant WHERE account_id = ?", accountId).execute(session);
    }
}
