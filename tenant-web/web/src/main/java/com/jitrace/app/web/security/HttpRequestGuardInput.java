package com.jitrace.app.web.security;

import com.jitrace.app.web.security.operation.RestOperation;
import com.jitrace.app.web.security.operation.RestOperations;
import jakarta.servlet.RequestDispatcher;
import jakarta.servlet.http.HttpServletRequest;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;

/**
 * The data of a request that rules can use; the body is not among them.
 *
 * @param rawPath as sent, still encoded
 * @param path decoded by the container, without the context path
 * @param contentLength in bytes, −1 when not declared
 */
record HttpRequestGuardInput(
        String method,
        String rawPath,
        String path,
        String host,
        long contentLength,
        boolean chunked,
        String contentType,
        Optional<String> origin,
        Optional<String> fetchSite,
        boolean withSession,
        boolean withApiKey,
        boolean fromProgram) {
    private static final Set<String> READS = Set.of("GET", "HEAD", "OPTIONS");

    /** The header that our scripts send with every REST call; a form of another site cannot send it. */
    static final String PROGRAM_HEADER = "X-JiTrace";

    static HttpRequestGuardInput from(HttpServletRequest request) {
        Object failed = request.getAttribute(RequestDispatcher.ERROR_REQUEST_URI);
        String path = failed instanceof String uri
                ? uri
                : request.getServletPath()
                        + Optional.ofNullable(request.getPathInfo()).orElse("");
        return new HttpRequestGuardInput(
                request.getMethod(),
                request.getRequestURI(),
                path.isEmpty() ? "/" : path,
                header(request, "Host").orElse(""),
                request.getContentLengthLong(),
                header(request, "Transfer-Encoding").isPresent(),
                Optional.ofNullable(request.getContentType()).orElse("").toLowerCase(Locale.ROOT),
                header(request, "Origin"),
                header(request, "Sec-Fetch-Site"),
                request.getSession(false) != null,
                header(request, "Authorization").isPresent(),
                header(request, PROGRAM_HEADER).isPresent());
    }

    private static Optional<String> header(HttpServletRequest request, String name) {
        return Optional.ofNullable(request.getHeader(name));
    }

    boolean reads() {
        return READS.contains(method);
    }

    /** The REST method that it asks for; HEAD and OPTIONS count as GET. */
    Optional<RestOperation> among(RestOperations operations) {
        return operations.find(reads() ? "GET" : method, path, contentType);
    }

    boolean forProgram() {
        return isForProgram(path);
    }

    static boolean isForProgram(String path) {
        return path.startsWith("/api/")
                || EpcisPaths.contains(path)
                || path.startsWith("/chain/")
                || path.equals("/api")
                || path.equals("/chain")
                || path.equals("/demo");
    }
}
