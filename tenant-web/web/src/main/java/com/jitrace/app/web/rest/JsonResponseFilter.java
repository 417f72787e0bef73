package com.jitrace.app.web.rest;

import com.jitrace.app.json.JsonFactory;
import com.jitrace.app.organisation.credential.SecretText;
import com.jitrace.app.web.security.IdempotentCommit;
import jakarta.annotation.Priority;
import jakarta.json.JsonObjectBuilder;
import jakarta.json.JsonValue;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.core.Response;
import jakarta.ws.rs.ext.Provider;
import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Writes the record, or list of records, that a resource returns as JSON, and names the request's unused fields in {@code "ignored"}. */
@Provider
@Priority(Priorities.USER) // before IdempotentCommit, which stores the text
public class JsonResponseFilter implements ContainerResponseFilter {
    /** Looking them up takes longer than writing a small answer. */
    private static final ClassValue<List<Method>> ACCESSORS = new ClassValue<>() {
        @Override
        protected List<Method> computeValue(Class<?> type) {
            List<Method> accessors = Stream.of(type.getRecordComponents())
                    .map(RecordComponent::getAccessor)
                    .toList();
            accessors.forEach(accessor -> accessor.setAccessible(true));
            return accessors;
        }
    };

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        Object entity = response.getEntity();
        if (entity instanceof JsonValue || !(entity instanceof Record || entity instanceof List)) {
            return;
        }
        if (request.getMethod().equals("POST") && hasSecret(entity)) {
            request.setProperty(IdempotentCommit.HAS_SECRET, true);
        }
        boolean namesIgnored =
                entity instanceof Record && response.getStatusInfo().getFamily() == Response.Status.Family.SUCCESSFUL;
        response.setEntity(text(
                entity,
                namesIgnored && request.getProperty(SentRequestFields.ATTRIBUTE) instanceof SentRequestFields sent
                        ? sent.ignored()
                        : List.of()));
    }

    static String text(Object entity, List<String> ignored) {
        String json = JsonBinding.JSONB.toJson(entity);
        if (ignored.isEmpty()) {
            return json;
        }
        JsonObjectBuilder more = JsonFactory.object();
        JsonFactory.read(json).forEach(more::add);
        return more.add("ignored", JsonFactory.array(ignored)).build().toString();
    }

    private static boolean hasSecret(@Nullable Object value) {
        return switch (value) {
            case SecretText secret -> true;
            case Optional<?> optional ->
                optional.filter(JsonResponseFilter::hasSecret).isPresent();
            case List<?> list -> list.stream().anyMatch(JsonResponseFilter::hasSecret);
            case Record answer ->
                ACCESSORS.get(answer.getClass()).stream().anyMatch(accessor -> hasSecret(valueOf(accessor, answer)));
            case null, default -> false;
        };
    }

    private static @Nullable Object valueOf(Method accessor, Record answer) {
        try {
            return accessor.invoke(answer);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot read " + accessor, e);
        }
    }
}
