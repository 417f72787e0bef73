package com.jitrace.app.web.security.operation;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds the REST method of a request before JAX-RS does, because scope and size are checked before the body is read or an answer is repeated. */
public final class RestOperations {
    /** @param segments of the template, in which a parameter is written in braces */
    private record Route(String verb, List<String> segments, RestOperation operation) {
        boolean matches(String askedVerb, List<String> asked) {
            if (segments.size() != asked.size() || !verb.equals(askedVerb)) {
                return false;
            }
            for (int i = asked.size() - 1; i >= 0; i--) {
                if (!segments.get(i).equals(asked.get(i)) && !isParameter(segments.get(i))) {
                    return false;
                }
            }
            return true;
        }

        int literalCharacters() {
            return segments.stream()
                    .filter(one -> !isParameter(one))
                    .mapToInt(String::length)
                    .sum();
        }

        private static boolean isParameter(String segment) {
            return segment.startsWith("{");
        }
    }

    private final List<Route> routes;

    public RestOperations(Stream<Class<?>> resources) {
        routes = resources
                .flatMap(RestOperation::of)
                .map(operation -> new Route(operation.verb(), segments(operation.template()), operation))
                .toList();
    }

    /** As in JAX-RS, a literal wins over a parameter, and then the content type decides. */
    public Optional<RestOperation> find(String verb, String path, String contentType) {
        if (!path.startsWith(RestOperation.ROOT)) {
            return Optional.empty();
        }
        List<String> segments = segments(path);
        return routes.stream()
                .filter(route -> route.matches(verb, segments))
                .max(Comparator.comparingInt(Route::literalCharacters)
                        .thenComparing(route -> route.operation().consumes(contentType)))
                .map(Route::operation);
    }

    private static List<String> segments(String path) {
        return Stream.of(path.split("/", -1)).filter(one -> !one.isEmpty()).toList();
    }
}
