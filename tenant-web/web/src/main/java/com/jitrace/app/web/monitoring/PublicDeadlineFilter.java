package com.jitrace.app.web.monitoring;

import com.jitrace.app.organisation.tenancy.DatabaseDeadline;
import com.jitrace.app.web.security.signin.ConsumerRequests;
import jakarta.inject.Inject;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.util.regex.Pattern;

/** Keeps the requests of consumers from waiting long for a database that does not answer. */
public class PublicDeadlineFilter implements Filter {
    /** Their callers are not signed in yet, but are no consumers. */
    private static final Pattern NOT_PUBLIC = Pattern.compile("/(console|demo|api/v1/hooks)");

    private final DatabaseDeadline.Limit limit;

    @Inject
    public PublicDeadlineFilter(DatabaseDeadline.Limit limit) {
        this.limit = limit;
    }

    @Override
    public void doFilter(ServletRequest raw, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        HttpServletRequest request = (HttpServletRequest) raw;
        if ((request.getUserPrincipal() != null && !ConsumerRequests.includes(request))
                || NOT_PUBLIC.matcher(request.getRequestURI()).lookingAt()) {
            chain.doFilter(request, response);
            return;
        }
        boolean reads = request.getMethod().equals("GET")
                || request.getMethod().equals("HEAD")
                || request.getRequestURI().endsWith("/checks");
        try (DatabaseDeadline deadline = reads ? limit.forReading() : limit.forChanging()) {
            chain.doFilter(request, response);
        }
    }
}
