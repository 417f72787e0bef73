package com.jitrace.launcher.settings;

import com.jitrace.launcher.trouble.StartFailedException;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The settings for XOAUTH2 that are set, by their names; none for a login by password. */
public record MailOAuthSettings(Map<String, String> values) {
    private static final String URL = "JITRACE_MAIL_TOKEN_URL";
    private static final List<String> REQUIRED = List.of(URL, "JITRACE_MAIL_CLIENT_ID", "JITRACE_MAIL_CLIENT_SECRET");
    private static final List<String> OPTIONAL = List.of("JITRACE_MAIL_SCOPE", "JITRACE_MAIL_REFRESH_TOKEN");

    public MailOAuthSettings {
        values = Map.copyOf(values);
        if (!values.isEmpty() && !values.keySet().containsAll(REQUIRED)) {
            throw new StartFailedException("For XOAUTH2 set all of " + String.join(", ", REQUIRED));
        }
        String url = values.get(URL);
        if (url != null && !url.matches("(https://[A-Za-z0-9.-]+|http://127\\.0\\.0\\.1)(:[0-9]{1,5})?/[\\w./~-]*")) {
            throw new StartFailedException(URL + " must look like https://login.example.com/oauth2/token");
        }
    }

    static MailOAuthSettings read(UnaryOperator<String> lookUp) {
        return new MailOAuthSettings(Stream.concat(REQUIRED.stream(), OPTIONAL.stream())
                .filter(name -> !lookUp.apply(name).isEmpty())
                .collect(Collectors.toMap(name -> name, lookUp)));
    }

    boolean isUsed() {
        return !values.isEmpty();
    }

    @Override
    public String toString() {
        return values.getOrDefault(URL, "none");
    }
}
