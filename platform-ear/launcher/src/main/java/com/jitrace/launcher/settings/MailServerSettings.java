package com.jitrace.launcher.settings;

import com.jitrace.launcher.trouble.StartFailedException;
import java.util.HashMap;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The server that takes the platform's mail. Each part is "" when it is not set.
 *
 * @param url like smtp://mail.example.com:587
 * @param from the sender's address
 * @param rate the settings that limit how many letters leave, by their names; only those that are set
 */
public record MailServerSettings(
        String url, String from, LauncherSettings.Login login, MailOAuthSettings oauth, Map<String, String> rate) {
    public MailServerSettings {
        // the value is not repeated, because it may hold a password by mistake
        if (!url.isEmpty() && !url.matches("smtps?://[A-Za-z0-9.-]+(:[0-9]{1,5})?")) {
            throw new StartFailedException(
                    "JITRACE_MAIL_SERVER must look like smtp://mail.example.com:587 or smtps://mail.example.com");
        }
        if (!url.isEmpty() && !from.matches("[\\w.+-]+@[A-Za-z0-9.-]+")) {
            throw new StartFailedException(
                    "With a mail server, JITRACE_MAIL_FROM must be an address like trace@example.com");
        }
        if (oauth.isUsed() && (login.user().isEmpty() || !login.password().isEmpty())) {
            throw new StartFailedException(
                    "For XOAUTH2 set JITRACE_MAIL_USER to the mailbox, and no JITRACE_MAIL_PASSWORD");
        }
        if (!oauth.isUsed() && login.user().isEmpty() != login.password().isEmpty()) {
            throw new StartFailedException("Set both JITRACE_MAIL_USER and JITRACE_MAIL_PASSWORD, or neither");
        }
        rate.forEach((name, letters) -> {
            if (!letters.matches("[1-9][0-9]{0,8}")) {
                throw new StartFailedException(
                        name + " must be a number of letters from 1 to 999999999, not " + letters);
            }
        });
    }

    static MailServerSettings read(UnaryOperator<String> lookUp) {
        return new MailServerSettings(
                lookUp.apply("JITRACE_MAIL_SERVER"),
                lookUp.apply("JITRACE_MAIL_FROM"),
                new LauncherSettings.Login(lookUp.apply("JITRACE_MAIL_USER"), lookUp.apply("JITRACE_MAIL_PASSWORD")),
                MailOAuthSettings.read(lookUp),
                Stream.of("JITRACE_MAIL_PER_MINUTE", "JITRACE_MAIL_PER_DAY")
                        .filter(name -> !lookUp.apply(name).isEmpty())
                        .collect(Collectors.toUnmodifiableMap(name -> name, lookUp)));
    }

    /** The settings for the application's process. */
    public Map<String, String> environment() {
        Map<String, String> all = new HashMap<>(oauth.values());
        all.putAll(rate);
        all.putAll(Map.of(
                "JITRACE_MAIL_SERVER",
                url,
                "JITRACE_MAIL_FROM",
                from,
                "JITRACE_MAIL_USER",
                login.user(),
                "JITRACE_MAIL_PASSWORD",
                login.password()));
        return all;
    }
}
