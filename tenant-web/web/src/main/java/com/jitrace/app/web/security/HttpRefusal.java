package com.jitrace.app.web.security;

import java.net.URI;
import java.util.Map;
import java.util.Optional;

/**
 * The refusal of a request, with the headers for it.
 *
 * @param elsewhere the address at which the request would be accepted, if only the address is wrong
 */
public record HttpRefusal(Problem problem, Map<String, String> headers, Optional<URI> elsewhere) {
    public HttpRefusal {
        headers = Map.copyOf(headers);
    }

    HttpRefusal(Problem problem, Map<String, String> headers) {
        this(problem, headers, Optional.empty());
    }

    public static HttpRefusal of(Problem problem) {
        return new HttpRefusal(problem, Map.of());
    }

    static HttpRefusal to(URI site, Problem problem) {
        return new HttpRefusal(problem, Map.of(), Optional.of(site));
    }
}
