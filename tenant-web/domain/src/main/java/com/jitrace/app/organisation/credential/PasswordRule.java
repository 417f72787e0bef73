package com.jitrace.app.organisation.credential;

import java.util.Locale;
import java.util.Optional;

/**
 * The rule for new passwords: 12 to 200 characters, and not a common password, not even after removing the sign-in name. No kinds of characters are
 * required.
 */
public final class PasswordRule {
    private PasswordRule() {}

    /** Key of the text that says what is wrong; empty for a valid password. */
    public static Optional<String> fault(String password, String login) {
        if (password.length() < PasswordHasher.LENGTH_MIN || password.length() > PasswordHasher.LENGTH_MAX) {
            return Optional.of("password.length");
        }
        return CommonPasswords.contains(password) || CommonPasswords.contains(without(login, password))
                ? Optional.of("password.common")
                : Optional.empty();
    }

    /** Removes the sign-in name, which an attacker may know; the rest must be a good password. */
    private static String without(String login, String password) {
        String name = login.toLowerCase(Locale.ROOT);
        return password.toLowerCase(Locale.ROOT).replace(name, "").replace(name.split("@", 2)[0], "");
    }
}
