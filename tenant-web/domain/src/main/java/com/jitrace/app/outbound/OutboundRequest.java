package com.jitrace.app.outbound;

import java.net.URI;
import java.time.Duration;
import java.util.Map;

/**
 * An HTTP request with its limits.
 *
 * @param timeout for the whole exchange, from connecting to the last byte
 */
@SuppressWarnings("ArrayRecordComponent") // bodies may be large, and are neither copied nor compared
public record OutboundRequest(
        String method, URI address, Map<String, String> headers, byte[] body, Duration timeout, int answerBytesMax) {
    public static final Duration USUAL_TIMEOUT = Duration.ofSeconds(15);
    public static final int USUAL_ANSWER_BYTES_MAX = 1 << 20;

    public static OutboundRequest get(URI address) {
        return of("GET", address, Map.of(), new byte[0]);
    }

    /** @param headers with Content-Type, if there is a body */
    public static OutboundRequest of(String method, URI address, Map<String, String> headers, byte[] body) {
        return new OutboundRequest(method, address, Map.copyOf(headers), body, USUAL_TIMEOUT, USUAL_ANSWER_BYTES_MAX);
    }

    public OutboundRequest limited(Duration within, int bytesMax) {
        return new OutboundRequest(method, address, headers, body, within, bytesMax);
    }

    /** Path and headers may hold secrets. */
    @Override
    public String toString() {
        return method + " " + address.getHost();
    }
}
