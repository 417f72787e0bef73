package com.jitrace.app.web.security.signin;

import jakarta.servlet.http.HttpServletRequest;
import java.util.regex.Pattern;

/** Recognises the requests that a scan needs. Anybody may make them, so a session or key must not make them wait for the database. */
public final class ConsumerRequests {
    private static final Pattern VERDICT = Pattern.compile("/(01|c)/.*|/api/v1/items/[^/]+/[^/]+(/checks)?");
    private static final Pattern AROUND_THE_PAGE = Pattern.compile("/|/(static|proof|m)/.*");

    private ConsumerRequests() {}

    public static boolean isOfScan(HttpServletRequest request) {
        String path = request.getRequestURI();
        return VERDICT.matcher(path).matches() || AROUND_THE_PAGE.matcher(path).matches();
    }
}
