package com.jitrace.app.web.security;

import com.jitrace.app.supply.purchasing.SupplierUploadLinkService;
import com.jitrace.app.supply.quality.QualityClaimLinkService;
import com.jitrace.app.web.security.operation.RequestBodySizeLimit;
import com.jitrace.app.web.security.operation.RestOperation;
import com.jitrace.app.web.security.operation.RestOperations;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The limit for a request's body in bytes, depending on its page or its {@link RequestBodySizeLimit}. A larger Content-Length is refused unread; a body without one is cut off by {@link
 * LimitedBodyStream}.
 */
final class RequestBodySizeRule implements HttpRequestGuard {
    static final long FORM_BYTES_MAX = 1L << 20;
    static final long UPLOAD_BYTES_MAX = 10L << 20;
    static final long MEDIA_BYTES_MAX = 50L << 20;
    /** A video with the form that contains it. */
    static final long MEDIA_FORM_BYTES_MAX = 51L << 20;

    /** Three photos of the largest size, with the form that contains them. */
    static final long REPORT_FORM_BYTES_MAX = 25L << 20;

    static final long DEFAULT_BYTES_MAX = 64L << 10;

    /** These pages take a video or a ZIP file. */
    private static final Set<String> WITH_LARGE_FILES = Set.of(
            "/console/product.xhtml",
            "/console/attachments.xhtml",
            "/console/import.xhtml",
            "/console/partrecords.xhtml",
            "/console/suppliers.xhtml");

    private final RestOperations operations;

    RequestBodySizeRule(RestOperations operations) {
        this.operations = operations;
    }

    @Override
    public Optional<HttpRefusal> refuse(HttpRequestGuardInput asked) {
        long limit = limit(asked);
        if (asked.contentLength() > limit) {
            return Optional.of(tooLarge(limit));
        }
        // The container reads form fields before this limit applies, so a form of unknown length must be refused.
        if (asked.chunked() && isForm(asked.contentType())) {
            return Optional.of(HttpRefusal.of(
                    new Problem(411, "LENGTH", "Length required", "Send a form with its Content-Length.")));
        }
        return Optional.empty();
    }

    static HttpRefusal tooLarge(long limit) {
        return new HttpRefusal(
                new Problem(413, "BODY_TOO_LARGE", "Body too large", "At most " + limit + " bytes are taken here."),
                Map.of("Connection", "close"));
    }

    long limit(HttpRequestGuardInput asked) {
        return asked.among(operations).map(RestOperation::bodyBytesMax).orElseGet(() -> ofPage(asked));
    }

    private static long ofPage(HttpRequestGuardInput asked) {
        String path = asked.path();
        if (EpcisPaths.contains(path)) {
            return EpcisPaths.bodyBytesMax(path);
        }
        boolean upload = asked.contentType().startsWith("multipart/");
        if (upload
                && (WITH_LARGE_FILES.contains(path)
                        || path.startsWith(SupplierUploadLinkService.PATH)
                        || path.startsWith(QualityClaimLinkService.PATH))) {
            return MEDIA_FORM_BYTES_MAX;
        }
        if (upload && path.startsWith("/report/")) {
            return REPORT_FORM_BYTES_MAX;
        }
        if (upload && path.startsWith("/console/")) {
            return UPLOAD_BYTES_MAX;
        }
        return path.startsWith("/console/") || path.startsWith("/api/") ? FORM_BYTES_MAX : DEFAULT_BYTES_MAX;
    }

    private static boolean isForm(String contentType) {
        return contentType.startsWith("multipart/") || contentType.startsWith("application/x-www-form-urlencoded");
    }
}
