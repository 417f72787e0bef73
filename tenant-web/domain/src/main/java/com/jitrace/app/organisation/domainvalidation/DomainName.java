package com.jitrace.app.organisation.domainvalidation;

import java.net.IDN;
import java.util.Locale;
import java.util.regex.Pattern;

/** Extracts the domain from a typed or copied address. */
public final class DomainName {
    private static final Pattern DOMAIN =
            Pattern.compile("([a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?\\.){1,9}([a-z]{2,63}|xn--[a-z0-9-]{2,59})");
    private static final String SCHEME = "^[a-z][a-z0-9+.-]*://";
    private static final String WEB_SERVER = "www.";

    private DomainName() {}

    /**
     * "maker.example" from "https://www.Maker.example/wines", in lower case and ASCII. A text without a domain is returned as it is, so that the
     * validation of the form refuses it.
     */
    public static String in(String typed) {
        String host = hostIn(typed);
        boolean named = host.startsWith(WEB_SERVER) && host.indexOf('.', WEB_SERVER.length()) > 0;
        return named ? host.substring(WEB_SERVER.length()) : host;
    }

    /** Whether it is a name in lower case and ASCII, and no IP address. */
    public static boolean isValid(String name) {
        return DOMAIN.matcher(name).matches();
    }

    /** Like {@link #in}, but a leading "www." stays. */
    public static String hostIn(String typed) {
        String authority =
                typed.strip().toLowerCase(Locale.ROOT).replaceFirst(SCHEME, "").split("[/?#]", 2)[0];
        String host = authority
                .substring(authority.indexOf('@') + 1)
                .replaceFirst(":[0-9]*$", "")
                .replaceFirst("\\.$", "");
        try {
            return IDN.toASCII(host);
        } catch (IllegalArgumentException noDomain) {
            return host;
        }
    }
}
