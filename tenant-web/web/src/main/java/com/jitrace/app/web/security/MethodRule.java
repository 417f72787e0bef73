package com.jitrace.app.web.security;

import com.jitrace.app.supply.purchasing.SupplierUploadLinkService;
import com.jitrace.app.supply.quality.QualityClaimLinkService;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** The methods that each path accepts; others are answered with 405 and an Allow header. */
final class MethodRule implements HttpRequestGuard {
    private static final Set<String> READ = Set.of("GET", "HEAD");
    private static final Set<String> RESOLVER = Set.of("GET", "HEAD", "OPTIONS");
    private static final Set<String> READ_AND_POST = Set.of("GET", "HEAD", "POST");
    private static final Set<String> PROGRAM = Set.of("GET", "HEAD", "OPTIONS", "POST", "PUT", "PATCH", "DELETE");

    @Override
    public Optional<HttpRefusal> refuse(HttpRequestGuardInput asked) {
        Set<String> allowed = allowed(asked.path());
        return allowed.contains(asked.method())
                ? Optional.empty()
                : Optional.of(
                        new HttpRefusal(Problem.of(405), Map.of("Allow", String.join(", ", new TreeSet<>(allowed)))));
    }

    private static Set<String> allowed(String path) {
        if (path.startsWith("/api/") || EpcisPaths.contains(path)) {
            return PROGRAM;
        }
        if (path.startsWith("/01/") || path.startsWith("/.well-known/")) {
            return RESOLVER;
        }
        return path.startsWith("/console/")
                        || path.startsWith("/report/")
                        || path.startsWith("/passport/")
                        || path.startsWith("/voucher/")
                        || path.startsWith(SupplierUploadLinkService.PATH)
                        || path.startsWith(QualityClaimLinkService.PATH)
                        || path.startsWith("/h/")
                ? READ_AND_POST
                : READ;
    }
}
