package com.jitrace.app.organisation.account;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * A person to be invited.
 *
 * @param login sign-in name, 3 to 119 lower-case letters, digits and . _ @ + -
 * @param name shown on pages, 1 to 120 characters
 * @param roles at least one
 * @param leads whether the person can invite others
 */
public record Invitee(String login, String name, Set<Role> roles, boolean leads) {
    private static final Pattern LOGIN = Pattern.compile("[a-z0-9][a-z0-9._@+-]{2,118}");
    private static final int NAME_CHARACTERS_MAX = 120;
    private static final int PROVISIONAL_DIGITS = 8;

    public Invitee {
        roles = Set.copyOf(roles);
        if (!isLogin(login) || name.isBlank() || name.length() > NAME_CHARACTERS_MAX || roles.isEmpty()) {
            throw new IllegalArgumentException(
                    "not somebody who can be invited: " + login + ", " + name + ", " + roles);
        }
    }

    /** For the first account of an organisation, when the inviter knows no person there. The person can replace it when joining. */
    public static String provisionalLogin(OrganisationId organisation) {
        return "partner-" + organisation.value().substring(0, PROVISIONAL_DIGITS);
    }

    public static boolean isLogin(String login) {
        return LOGIN.matcher(login).matches();
    }
}
