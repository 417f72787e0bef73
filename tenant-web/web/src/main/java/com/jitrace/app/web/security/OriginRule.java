package com.jitrace.app.web.security;

import java.util.Optional;
import java.util.Set;

/**
 * Prevents other sites from using a visitor's session (CSRF). A change must come from our own pages, as Origin shows, or Sec-Fetch-Site when a
 * browser sends no Origin. An API request with a session also needs {@value HttpRequestGuardInput#PROGRAM_HEADER}, which a form cannot send. Requests with an
 * API key need none of this.
 */
final class OriginRule implements HttpRequestGuard {
    private static final Set<String> OWN_SITES = Set.of("same-origin", "none");
    private final HostRule hosts;

    OriginRule(HostRule hosts) {
        this.hosts = hosts;
    }

    @Override
    public Optional<HttpRefusal> refuse(HttpRequestGuardInput asked) {
        if (asked.reads() || asked.withApiKey()) {
            return Optional.empty();
        }
        boolean foreign = asked.origin().filter(o -> !isOwnOrigin(o, asked)).isPresent()
                || asked.fetchSite().filter(s -> !OWN_SITES.contains(s)).isPresent();
        boolean silent = asked.origin().isEmpty() && asked.fetchSite().isEmpty();
        if (foreign) {
            return Optional.of(hosts.elsewhere(403, "ORIGIN", "Foreign origin"));
        }
        if (asked.withSession() && silent) {
            return refused("Changes are taken only from this site's own pages.");
        }
        if (asked.withSession() && asked.forProgram() && !asked.fromProgram()) {
            return refused(
                    "With a session every change needs the header " + HttpRequestGuardInput.PROGRAM_HEADER + ".");
        }
        return Optional.empty();
    }

    /** The form for a hidden code is also served under a brand's own domain, and the host has been admitted before. */
    private boolean isOwnOrigin(String origin, HttpRequestGuardInput asked) {
        return hosts.isOwnOrigin(origin) || (asked.path().startsWith("/h/") && origin.endsWith("://" + asked.host()));
    }

    private static Optional<HttpRefusal> refused(String detail) {
        return Optional.of(HttpRefusal.of(new Problem(403, "ORIGIN", "Foreign origin", detail)));
    }
}
