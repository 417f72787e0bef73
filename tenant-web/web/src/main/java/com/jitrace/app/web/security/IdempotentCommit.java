package com.jitrace.app.web.security;

import com.jitrace.app.organisation.idempotency.StoredIdempotentAnswer;
import jakarta.annotation.Priority;
import jakarta.json.JsonValue;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerResponseContext;
import jakarta.ws.rs.container.ContainerResponseFilter;
import jakarta.ws.rs.ext.Provider;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/**
 * Commits the work of a request with an {@code Idempotency-Key} together with its answer, as soon as the resource has returned. The servlet filter
 * cannot do that, because a server may end the transactions that a servlet leaves open.
 */
@Provider
@Priority(0) // response filters run in descending order, so this one sees the final answer
public class IdempotentCommit implements ContainerResponseFilter {
    /** A property of a request whose answer must not be stored. */
    public static final String HAS_SECRET = IdempotentCommit.class.getName();

    @Override
    public void filter(ContainerRequestContext request, ContainerResponseContext response) {
        if (request.getProperty(IdempotencyFilter.Running.ATTRIBUTE) instanceof IdempotencyFilter.Running running) {
            switch (response.getEntity()) {
                case null -> running.end(answer(response, ""));
                case String text
                when request.getProperty(HAS_SECRET) != null ->
                    running.end(answer(response, "").withoutBody());
                case JsonValue json -> running.end(answer(response, json.toString()));
                case String text -> running.end(answer(response, text));
                // not known before it is written, so the servlet filter stores it
                default -> running.attempt().commitWithoutAnswer();
            }
        }
    }

    private static StoredIdempotentAnswer answer(ContainerResponseContext response, String body) {
        return new StoredIdempotentAnswer(
                response.getStatus(),
                Optional.ofNullable(response.getHeaderString("Location")),
                Optional.ofNullable(response.getMediaType())
                        .filter(type -> response.hasEntity())
                        .map(Object::toString),
                body.getBytes(StandardCharsets.UTF_8));
    }
}
