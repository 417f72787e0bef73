package com.jitrace.app.organisation.signon;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.RestoredControlLinkOwner;
import com.jitrace.app.organisation.tenancy.Sql;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.hibernate.Session;

/** Reads and writes the tables {@code identity_provider} and {@code provider_grant} in the open database. */
@Dependent
class IdentityProviderRepository implements RestoredControlLinkOwner {

    /** @param groupRoles lines like {@code ROLE=group} */
    record ProviderRow(
            IdentityProviderKind kind,
            String issuer,
            String clientId,
            String sealedSecret,
            String scopes,
            String groupClaim,
            String groupRoles,
            String setBy,
            int generation,
            long setAt) {}

    record GrantRow(String sealedToken, long vouchedAt, long askedAt) {}

    private final Session session;

    @Inject
    IdentityProviderRepository(Session session) {
        this.session = session;
    }

    /** Empty also while it is suspended. */
    Optional<ProviderRow> findActive(String organisationId) {
        return Sql.of("SELECT * FROM identity_provider WHERE suspended_at = 0 AND organisation_id = ?", organisationId)
                .first(session, ProviderRow.class);
    }

    Optional<GrantRow> lockGrant(String accountId) {
        return Sql.of(
                        "SELECT sealed_token, vouched_at, asked_at FROM provider_grant WHERE account_id = ? FOR UPDATE",
                        accountId)
                .first(session, GrantRow.class);
    }

    void delete(String organisationId) {
        Sql.of("DELETE FROM identity_provider WHERE organisation_id = ?", organisationId)
                .execute(session);
    }

    void insert(
            String organisationId,
            IdentityProvider provider,
            String sealed,
            String accountId,
            long now,
            int generation) {
        Sql.of(
                        "INSERT INTO identity_provider (organisation_id, issuer, client_id, sealed_secret, scopes, group_roles, set_by, set_at, generation, kind, group_claim) VALUES (?)",
                        List.of(
                                organisationId,
                                provider.issuer(),
                                provider.clientId(),
                                sealed,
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

    List<String> grantedAccounts(String organisationId) {
        return Sql.of(
                        "SELECT a.id FROM provider_grant g JOIN account a ON a.id = g.account_id WHERE a.organisation_id = ?",
                        organisationId)
                .texts(session);
    }

    void storeGrant(String accountId, String sealed, long now) {
        Sql.of(
                        "REPLACE INTO provider_grant (account_id, sealed_token, vouched_at, asked_at) VALUES (?, ?, ?, ?)",
                        accountId,
                        sealed,
                        now,
                        now)
                .execute(session);
    }

    void setToken(String accountId, String sealed) {
        Sql.of("UPDATE provider_grant SET sealed_token = ? WHERE account_id = ?", sealed, accountId)
                .execute(session);
    }

    void markAsked(String accountId, long now) {
        Sql.of("UPDATE provider_grant SET asked_at = ? WHERE account_id = ?", now, accountId)
                .execute(session);
    }

    void deleteGrant(String accountId) {
        Sql.of("DELETE FROM provider_grant WHERE account_id = ?", accountId).execute(session);
    }

    @Override
    public void endAfterRestore(OrganisationId organisation, long now) {
        Sql.of(
                        "DELETE FROM provider_grant WHERE account_id IN (SELECT id FROM account WHERE organisation_id = ?)",
                        organisation.value())
                .execute(session);
    }
}
