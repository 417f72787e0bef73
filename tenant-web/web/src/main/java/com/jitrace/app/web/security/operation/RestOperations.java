package com.jitrace.app.web.security.operation;

import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the REST method of a request before JAX-RS does, because scope and size are checked before the body is read or an answer is repeated. */
public final class RestOperations {
    /** @param segments of the template, in which a parameter is written in braces */
    private record Route(List<String> segments, RestOperation operation) {
        /** @param asked as many segments */
        boolean matches(List<String> asked) {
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

    private record Shape(String verb, int segments) {}

    /** Grouped, because there are hundreds and each request asks several times. */
    private final Map<Shape, List<Route>> routes;

    public RestOperations(Stream<Class<?>> resources) {
        routes = resources
                .flatMap(RestOperation::of)
                .map(operation -> new Route(segments(operation.template()), operation))
                .collect(Collectors.groupingBy(route ->
                        new Shape(route.operation().verb(), route.segments().size())));
    }

    /** As in JAX-RS, a literal wins over a parameter, and then the content type decides. */
    public Optional<RestOperation> find(String verb, String path, String contentType) {
        if (!path.startsWith(RestOperation.ROOT)) {
            return Optional.empty();
        }
        List<String> segments = segments(path);
        return routes.getOrDefault(new Shape(verb, segments.size()), List.of()).stream()
                .filter(route -> route.matches(segments))
                .max(Comparator.comparingInt(Route::literalCharacters)
                        .thenComparing(route -> route.operation().consumes(contentType)))
                .map(Route::operation);
    }

    private static List<String> segments(String path) {
        return Stream.of(path.split("/", -1)).filter(one -> !one.isEmpty()).toList();
    }
}
