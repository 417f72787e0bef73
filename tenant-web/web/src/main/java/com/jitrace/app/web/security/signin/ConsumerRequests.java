package com.jitrace.app.web.security.signin;

import jakarta.servlet.http.HttpServletRequest;
import java.util.regex.Pattern;

/** Recognises the requests of consumers and owners. Anybody may make them, so a session or key must not make them wait for the database. */
public final class ConsumerRequests {
    private static final Pattern PAGE =
            Pattern.compile("/|/(01|c|h|verify|static|media|proof|m|own|passport|report|voucher|legal|trust)(/.*)?");
    private static final Pattern CALL =
            Pattern.compile("/api/v1/(items|certificates|cities|owner-messages|shelves)(/.*)?");

    private ConsumerRequests() {}

    public static boolean includes(HttpServletRequest request) {
        String path = request.getRequestURI();
        return PAGE.matcher(path).matches() || CALL.matcher(path).matches();
    }
}
