package com.jitrace.app.organisation.signon;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.jitrace.app.organisation.signon.IdentityProviderException.Reason;
import com.jitrace.app.outbound.OutboundException;
import com.jitrace.app.outbound.OutboundGuard;
import com.jitrace.app.outbound.OutboundPolicy;
import com.jitrace.app.outbound.OutboundRequest;
import com.jitrace.app.outbound.OutboundResponse;
import com.nimbusds.oauth2.sdk.http.HTTPRequest;
import com.nimbusds.oauth2.sdk.http.HTTPResponse;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The calls of one organisation to its provider for one purpose, with the provider's public documents. */
final class IdentityProviderClient {
    static final int CALLS_MAX = 8;
    static final Duration DOCUMENT_KEPT = Duration.ofMinutes(10);
    private static final int DOCUMENTS_MAX = 8;
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int TOO_MANY = 429;

    private final Semaphore own = new Semaphore(CALLS_MAX);
    private final Semaphore ofServer;
    private final AllowedIdentityProviders settings;
    private final Cache<URI, String> documents;

    IdentityProviderClient(AllowedIdentityProviders settings, Semaphore ofServer, Clock clock) {
        this.settings = settings;
        this.ofServer = ofServer;
        this.documents = Caffeine.newBuilder()
                .maximumSize(DOCUMENTS_MAX)
                .expireAfterWrite(DOCUMENT_KEPT)
                .ticker(() -> TimeUnit.MILLISECONDS.toNanos(clock.millis()))
                .build();
    }

    /** The discovery document or the keys. */
    String document(URI address) throws IdentityProviderException {
        String known = documents.getIfPresent(address);
        return known != null ? known : freshDocument(address);
    }

    String freshDocument(URI address) throws IdentityProviderException {
        HTTPResponse answer = send(new HTTPRequest(HTTPRequest.Method.GET, allowed(address)));
        String body = Objects.requireNonNullElse(answer.getBody(), "").strip();
        if (!answer.indicatesSuccess() || !body.startsWith("{")) {
            throw new IdentityProviderException(
                    Reason.UNREADABLE, address + " gave no document, with status " + answer.getStatusCode());
        }
        documents.put(address, body);
        return body;
    }

    void forgetDocuments() {
        documents.invalidateAll();
    }

    boolean allows(@Nullable URI address) {
        return address != null && settings.allows(address);
    }

    URI allowed(@Nullable URI address) throws IdentityProviderException {
        if (address == null || !allows(address)) {
            throw new IdentityProviderException(Reason.NOT_ALLOWED, String.valueOf(address));
        }
        return address;
    }

    HTTPResponse send(HTTPRequest request) throws IdentityProviderException {
        allowed(request.getURI());
        take(own);
        try {
            return sendInTurn(request);
        } finally {
            own.release();
        }
    }

    private HTTPResponse sendInTurn(HTTPRequest request) throws IdentityProviderException {
        take(ofServer);
        try {
            HTTPResponse answer = throughGuard(request);
            if (answer.getStatusCode() >= HTTPResponse.SC_SERVER_ERROR || answer.getStatusCode() == TOO_MANY) {
                throw new IdentityProviderException(Reason.SILENT, "status " + answer.getStatusCode());
            }
            return answer;
        } catch (IOException e) {
            throw new IdentityProviderException(Reason.SILENT, e);
        } finally {
            ofServer.release();
        }
    }

    private static void take(Semaphore calls) throws IdentityProviderException {
        if (!calls.tryAcquire()) {
            throw new IdentityProviderException(Reason.SILENT, "too many calls wait for an answer");
        }
    }

    /** The address has passed {@link #allowed}, so the operators have listed its server. */
    private static HTTPResponse throughGuard(HTTPRequest request) throws OutboundException {
        Map<String, String> headers = new HashMap<>(Map.of("Accept", "application/json, */*"));
        request.getHeaderMap().forEach((name, values) -> headers.put(name, String.join(", ", values)));
        byte[] body = Objects.requireNonNullElse(request.getBody(), "").getBytes(StandardCharsets.UTF_8);
        OutboundResponse answer = new OutboundGuard(OutboundPolicy.listing(request.getURI()))
                .send(OutboundRequest.of(request.getMethod().name(), request.getURI(), headers, body)
                        .limited(TIMEOUT, OutboundRequest.USUAL_ANSWER_BYTES_MAX));
        HTTPResponse response = new HTTPResponse(answer.status());
        answer.header("Content-Type").ifPresent(type -> response.setHeader("Content-Type", type));
        if (answer.body().length > 0) {
            response.setBody(answer.text());
        }
        return response;
    }
}
