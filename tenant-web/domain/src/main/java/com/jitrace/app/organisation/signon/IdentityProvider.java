package com.jitrace.app.organisation.signon;

import com.jitrace.app.organisation.account.Role;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * An organisation's client at its provider.
 *
 * @param scopes asked for beside "openid", separated by blanks
 * @param claim that has the groups; "" for "groups"
 * @param groups for each role, the group that gives it; for Google, domains and mail addresses
 */
public record IdentityProvider(
        IdentityProviderKind kind,
        String issuer,
        String clientId,
        String secret,
        String scopes,
        String claim,
        Map<Role, String> groups) {
    private static final int FIELD_CHARACTERS_MAX = 300;
    private static final int GROUP_CHARACTERS_MAX = 3_000;

    boolean isComplete() {
        return !groups.isEmpty()
                && Stream.of(issuer, clientId, secret, "openid " + scopes, groupClaim())
                        .allMatch(text -> isLine(text, FIELD_CHARACTERS_MAX))
                && groups.values().stream().allMatch(text -> isLine(text, GROUP_CHARACTERS_MAX));
    }

    private static boolean isLine(String text, int charactersMax) {
        return !text.isBlank() && text.length() <= charactersMax && text.chars().noneMatch(Character::isISOControl);
    }

    String groupClaim() {
        return claim.isEmpty() ? "groups" : claim;
    }

    /** The names of groups may have commas and blanks, so only Google's setting is a list. */
    private List<String> members(String setting) {
        return kind == IdentityProviderKind.GOOGLE
                ? List.of(setting.toLowerCase(Locale.ROOT).split("[,;，\\s]+", -1))
                : List.of(setting);
    }

    /** A salesperson or an auditor has no other role. */
    Set<Role> roles(List<String> memberOf) {
        Set<Role> roles = groups.entrySet().stream()
                .filter(one -> !Collections.disjoint(memberOf, members(one.getValue())))
                .map(Map.Entry::getKey)
                .collect(Collectors.toSet());
        return Stream.of(Role.SALESPERSON, Role.AUDITOR)
                .filter(roles::contains)
                .findFirst()
                .map(Set::of)
                .orElse(roles);
    }

    IdentityProvider withSecret(String other) {
        return new IdentityProvider(kind, issuer, clientId, other, scopes, claim, groups);
    }

    @Override
    public String toString() {
        return clientId + " at " + issuer;
    }
}
