package com.jitrace.app.web.security;

import java.net.URI;
import java.util.HashSet;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * Accepts requests only for the public address, and for this machine's own names with the server's port, which local proxies and monitors use. A
 * foreign domain that points to this server gets neither pages nor data.
 */
final class HostRule implements HttpRequestGuard {
    private static final Set<String> LOOPBACK = Set.of("127.0.0.1", "localhost", "[::1]");

    /** Public paths that are answered under any name: monitors ask by IP address, and the page of a refusal needs its style sheet. */
    private static final Set<String> ANYWHERE = Set.of("/started.txt", "/static/public.css");

    private final Set<String> hosts = new HashSet<>();
    private final Set<String> origins = new HashSet<>();
    private final URI site;

    HostRule(WebSettings settings) {
        site = settings.baseUrl();
        String host = site.getHost().toLowerCase(Locale.ROOT);
        String scheme = site.getScheme().toLowerCase(Locale.ROOT);
        int usual = scheme.equals("https") ? 443 : 80;
        int port = site.getPort() == -1 ? usual : site.getPort();
        for (String name : LOOPBACK.contains(host) ? LOOPBACK : Set.of(host)) {
            add(scheme, name + ":" + port);
            if (port == usual) {
                add(scheme, name);
            }
        }
        LOOPBACK.forEach(name -> hosts.add(name + ":" + settings.port()));
    }

    private void add(String scheme, String authority) {
        hosts.add(authority);
        origins.add(scheme + "://" + authority);
    }

    @Override
    public Optional<HttpRefusal> refuse(HttpRequestGuardInput asked) {
        if (asked.host().isBlank()) {
            return Optional.of(HttpRefusal.of(new Problem(400, "HOST", "Host missing", "Send a Host header.")));
        }
        return hosts.contains(asked.host().toLowerCase(Locale.ROOT)) || answersAnywhere(asked.path())
                ? Optional.empty()
                : Optional.of(elsewhere(421, "HOST", "Misdirected request"));
    }

    private static boolean answersAnywhere(String path) {
        return ANYWHERE.contains(path) || path.equals("/health") || path.startsWith("/health/");
    }

    boolean isOwnOrigin(String origin) {
        return origins.contains(origin.toLowerCase(Locale.ROOT));
    }

    /** A refusal with a link to the address at which the request would be accepted. */
    HttpRefusal elsewhere(int status, String code, String title) {
        return HttpRefusal.to(site, new Problem(status, code, title, "Open this site at " + site + "."));
    }
}
