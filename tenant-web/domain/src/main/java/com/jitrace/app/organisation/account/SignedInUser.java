package com.jitrace.app.organisation.account;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import java.io.Serializable;
import java.util.Set;

/**
 * An authenticated user. The organisation of a request is taken only from here, never from the request's own data.
 *
 * @param accountId 32 hex digits
 * @param organisationId 32 hex digits
 * @param displayName name shown on pages
 * @param organisationName name of the organisation shown on pages
 * @param roles at least one
 */
public record SignedInUser(
        String accountId, String organisationId, String displayName, String organisationName, Set<Role> roles)
        implements Serializable {
    public SignedInUser {
        roles = Set.copyOf(roles);
        if (roles.isEmpty()) {
            throw new IllegalArgumentException("an account without a role cannot sign in: " + accountId);
        }
    }

    public OrganisationId organisation() {
        return new OrganisationId(organisationId);
    }

    public boolean has(Role role) {
        return roles.contains(role);
    }
}
