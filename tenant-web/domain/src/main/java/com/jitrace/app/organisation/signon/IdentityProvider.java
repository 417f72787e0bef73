package com.jitrace.app.organisation.signon;

import com.jitrace.app.organisation.account.Role;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An organisation's client at its provider.
 *
 * @param scopes asked for beside "openid", separated by blanks
 * @param groups for each role, the value of the claim "groups" that gives it
 */
public record IdentityProvider(String issuer, String clientId, String secret, String scopes, Map<Role, String> groups) {
    private static final int FIELD_CHARACTERS_MAX = 300;

    boolean isComplete() {
        return !groups.isEmpty()
                && Stream.concat(Stream.of(issuer, clientId, secret, "openid " + scopes), groups.values().stream())
                        .allMatch(text -> !text.isBlank()
                                && text.length() <= FIELD_CHARACTERS_MAX
                                && text.chars().noneMatch(Character::isISOControl));
    }

    /** An auditor has no other role. */
    Set<Role> roles(List<String> memberOf) {
        Set<Role> roles = groups.entrySet().stream()
                .filter(one -> memberOf.contains(one.getValue()))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        return roles.contains(Role.AUDITOR) ? Set.of(Role.AUDITOR) : roles;
    }

    IdentityProvider withSecret(String other) {
        return new IdentityProvider(issuer, clientId, other, scopes, groups);
    }

    @Override
    public String toString() {
        return clientId + " at " + issuer;
    }
}
