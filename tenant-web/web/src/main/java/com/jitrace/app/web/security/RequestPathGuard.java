package com.jitrace.app.web.security;

import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Refuses ambiguous paths, and answers 404 for pages that are only included in others. */
final class RequestPathGuard implements HttpRequestGuard {
    private static final List<String> AMBIGUOUS = List.of(";", "\\", "%5c", "%00", "%0a", "%0d", "//", "/../", "/./");
    private static final String SLASH = "%2f";

    /** Addresses with a lot or serial, in which GS1 allows a slash, and those with a link as an identifier. */
    private static final List<String> OF_CODES =
            List.of("/01/", "/c/", "/report/", "/voucher/", "/passport/", "/api/v1/items/", "/api/v1/dpps", "/epcis/");

    @Override
    public Optional<HttpRefusal> refuse(HttpRequestGuardInput asked) {
        String raw = asked.rawPath().toLowerCase(Locale.ROOT);
        if (AMBIGUOUS.stream().anyMatch(raw::contains) || (raw.contains(SLASH) && !mayHoldSlash(raw))) {
            return Optional.of(HttpRefusal.of(
                    new Problem(400, "PATH", "Ambiguous path", "The address holds a sign that is not allowed in it.")));
        }
        String path = asked.path().toLowerCase(Locale.ROOT);
        boolean facelet = path.contains(".xhtml") || path.contains(".jsf") || path.contains(".faces");
        boolean page = path.matches("/console/[a-z0-9-]+\\.xhtml") || path.startsWith("/jakarta.faces.resource/");
        boolean inner = path.startsWith("/web-inf") || path.startsWith("/meta-inf") || path.startsWith("/fragments");
        return (facelet && !page) || inner ? Optional.of(HttpRefusal.of(Problem.of(404))) : Optional.empty();
    }

    /** The container decodes the slash before it chooses a servlet, so dots beside one would lead to another address. */
    private static boolean mayHoldSlash(String raw) {
        String decoded = raw.replace(SLASH, "/").replace("%2e", ".") + "/";
        return OF_CODES.stream().anyMatch(raw::startsWith) && !decoded.contains("/../") && !decoded.contains("/./");
    }
}
