package com.jitrace.app.web.security.operation;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.HttpMethod;
import jakarta.ws.rs.Path;
import java.lang.annotation.Annotation;
import java.lang.reflect.Method;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A method of a REST resource, with what its annotations demand of a request. */
public record RestOperation(Method method) {
    public static final String ROOT = "/api/v1";

    /** Those of a resource class. */
    public static Stream<RestOperation> of(Class<?> resource) {
        return Stream.of(resource.getMethods())
                .filter(method -> verbOf(method).isPresent())
                .map(RestOperation::new);
    }

    private static Optional<String> verbOf(Method method) {
        return Stream.of(method.getAnnotations())
                .flatMap(one -> Stream.ofNullable(one.annotationType().getAnnotation(HttpMethod.class)))
                .map(HttpMethod::value)
                .findFirst();
    }

    public String verb() {
        return verbOf(method).orElseThrow();
    }

    /** Like {@code /api/v1/batches/{ref}}. */
    public String template() {
        return Stream.of(method.getDeclaringClass().getAnnotation(Path.class), method.getAnnotation(Path.class))
                .filter(path -> path != null && !path.value().isEmpty())
                .map(path -> "/" + path.value())
                .collect(Collectors.joining("", ROOT, ""));
    }

    /** The roles of which a caller needs one; none if anybody may call. */
    public List<Role> roles() {
        return annotation(Allowed.class)
                .map(allowed -> List.of(allowed.value()))
                .orElse(List.of());
    }

    public ApiKeyScope scope() {
        return annotation(RequiredApiScope.class)
                .map(RequiredApiScope::value)
                .orElse(verb().equals(HttpMethod.GET) ? ApiKeyScope.READ : ApiKeyScope.ALL);
    }

    public long bodyBytesMax() {
        return (long) annotation(RequestBodySizeLimit.class)
                        .map(RequestBodySizeLimit::mebibytes)
                        .orElse(1)
                << 20;
    }

    boolean consumes(String contentType) {
        return annotation(Consumes.class)
                .map(consumes -> Stream.of(consumes.value()).anyMatch(contentType::startsWith))
                .orElse(false);
    }

    private <A extends Annotation> Optional<A> annotation(Class<A> type) {
        return Optional.ofNullable(method.getAnnotation(type))
                .or(() -> Optional.ofNullable(method.getDeclaringClass().getAnnotation(type)));
    }
}
