package com.jitrace.app.web.security;

import java.net.URI;
import java.util.Map;
import java.util.Optional;

/**
 * The refusal of a request, with the headers for it.
 *
 * @param elsewhere the address at which the request would be accepted, if only the address is wrong
 */
public record Refusal(Problem problem, Map<String, String> headers, Optional<URI> elsewhere) {
    public Refusal {
        headers = Map.copyOf(headers);
    }

    Refusal(Problem problem, Map<String, String> headers) {
        this(problem, headers, Optional.empty());
    }

    public static Refusal of(Problem problem) {
        return new Refusal(problem, Map.of());
    }

    static Refusal to(URI site, Problem problem) {
        return new Refusal(problem, Map.of(), Optional.of(site));
    }
}
