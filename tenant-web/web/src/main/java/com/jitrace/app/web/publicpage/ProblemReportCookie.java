package com.jitrace.app.web.publicpage;

import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Keeps the secrets of a browser's newest reports, so that an item's page can lead back to the report about it. */
@ApplicationScoped
class ProblemReportCookie {

    private static final String NAME = "jitrace-reports";
    private static final Duration KEPT = Duration.ofDays(180);

    /** Servers refuse long headers. */
    private static final int REPORTS_MAX = 10;

    private static final int CODE_HASH_DIGITS = 12;

    /** The hash of the reported code, and the secret. Entries are separated by dots, the newest first. */
    private static final Pattern ENTRY = Pattern.compile("[0-9a-f]{" + CODE_HASH_DIGITS + "}[\\w-]{32,75}");

    private final PageCookies cookies;

    @Inject
    ProblemReportCookie(PageCookies cookies) {
        this.cookies = cookies;
    }

    /**
     * The newest report of this browser about the item.
     *
     * @param serials all by which the item is known, because its cap and its label can have different ones
     */
    static Optional<ProblemReportUrl> find(HttpServletRequest request, ItemPageAddress item, String... serials) {
        return entries(request)
                .filter(entry -> Stream.concat(Stream.of(item.serial()), Stream.of(serials))
                        .anyMatch(serial -> entry.startsWith(hashOf(serial))))
                .findFirst()
                .map(entry -> new ProblemReportUrl(item, entry.substring(CODE_HASH_DIGITS), false));
    }

    void remember(ProblemReportUrl report, HttpServletRequest request, HttpServletResponse response) {
        store(
                Stream.concat(Stream.of(hashOf(report.code().serial()) + report.token()), entries(request)),
                request,
                response);
    }

    void forget(ProblemReportUrl report, HttpServletRequest request, HttpServletResponse response) {
        store(entries(request).filter(entry -> !entry.endsWith(report.token())), request, response);
    }

    private void store(Stream<String> entries, HttpServletRequest request, HttpServletResponse response) {
        String value = entries.limit(REPORTS_MAX).collect(Collectors.joining("."));
        cookies.set(request, response, NAME, value, value.isEmpty() ? Duration.ZERO : KEPT);
    }

    private static Stream<String> entries(HttpServletRequest request) {
        return PageCookies.value(request, NAME).stream()
                .flatMap(value -> Stream.of(value.split("\\.", -1)))
                .filter(ENTRY.asMatchPredicate());
    }

    private static String hashOf(String serial) {
        return Hash.over(serial.getBytes(StandardCharsets.UTF_8)).hex().substring(0, CODE_HASH_DIGITS);
    }
}
