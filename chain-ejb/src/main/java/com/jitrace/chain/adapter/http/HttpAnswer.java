package com.jitrace.chain.adapter.http;

import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.merkle.Hash;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;

/** An HTTP response, independent of the server. */
public record HttpAnswer(
        int status, String contentType, String cacheControl, Map<String, String> headers, byte[] body) {
    static final String JSON = "application/json";
    static final String TEXT = "text/plain; charset=utf-8";
    static final String BYTES = "application/octet-stream";
    private static final String FOR_EVER = "public, max-age=31536000, immutable";
    private static final String NEVER = "no-store";
    private static final String ASK_AGAIN = "no-cache";
    private static final String ETAG = "ETag";
    private static final int TAG_DIGITS = 32;
    private static final Map<String, String> OPEN =
            Map.of("Access-Control-Allow-Origin", "*", "X-Content-Type-Options", "nosniff");

    public HttpAnswer {
        headers = Map.copyOf(headers);
    }

    /** Content that never changes; clients may cache it for ever. */
    static HttpAnswer lasting(String contentType, byte[] body) {
        return new HttpAnswer(200, contentType, FOR_EVER, OPEN, body);
    }

    /** Content that may change every second; clients must not cache it. C2SP requires this for checkpoints. */
    static HttpAnswer fleeting(String contentType, String text) {
        return new HttpAnswer(200, contentType, NEVER, OPEN, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Content that changes sometimes. Clients may cache it, but must ask with If-None-Match before they use it again. */
    static HttpAnswer current(String contentType, byte[] body) {
        String tag = '"' + Hash.over(body).hex().substring(0, TAG_DIGITS) + '"';
        Map<String, String> headers = new HashMap<>(OPEN);
        headers.put(ETAG, tag);
        return new HttpAnswer(200, contentType, ASK_AGAIN, headers, body);
    }

    static HttpAnswer current(String contentType, String text) {
        return current(contentType, text.getBytes(StandardCharsets.UTF_8));
    }

    /** Returns 304 without a body if the client already has this content. */
    HttpAnswer unless(String ifNoneMatch) {
        String tag = headers.getOrDefault(ETAG, "");
        boolean known = !tag.isEmpty()
                && Arrays.stream(ifNoneMatch.split(","))
                        .map(String::strip)
                        .map(t -> t.startsWith("W/") ? t.substring(2) : t)
                        .anyMatch(tag::equals);
        return known ? new HttpAnswer(304, contentType, cacheControl, headers, new byte[0]) : this;
    }

    /** For one reader: a proxy must not give it to the next. */
    HttpAnswer uncached() {
        return new HttpAnswer(status, contentType, NEVER, headers, body);
    }

    static HttpAnswer onlyReading(String method) {
        Map<String, String> headers = new HashMap<>(OPEN);
        headers.put("Allow", "GET, HEAD");
        HttpAnswer problem = problem(405, "METHOD", "Only GET and HEAD", method);
        return new HttpAnswer(problem.status, problem.contentType, NEVER, headers, problem.body);
    }

    static HttpAnswer problem(int status, String code, String title, String detail) {
        CanonicalJson problem = CanonicalJson.EMPTY
                .with("code", code)
                .with("detail", detail)
                .with("status", status)
                .with("title", title)
                .with("type", "about:blank");
        return new HttpAnswer(status, "application/problem+json", NEVER, OPEN, problem.canonical());
    }

    /** Too many large answers are being made; the client may ask again after this time. */
    static HttpAnswer busy(int retrySeconds) {
        Map<String, String> headers = new HashMap<>(OPEN);
        headers.put("Retry-After", String.valueOf(retrySeconds));
        HttpAnswer problem =
                problem(503, "BUSY", "Too many large answers at a time", "ask again in " + retrySeconds + " s");
        return new HttpAnswer(problem.status, problem.contentType, NEVER, headers, problem.body);
    }

    static HttpAnswer notFound(String detail) {
        return problem(404, "NOT_FOUND", "Not on the published chain", detail);
    }
}
