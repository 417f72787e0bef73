package com.jitrace.app.web.monitoring;

import com.jitrace.app.web.security.RequestId;
import jakarta.inject.Inject;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.util.HexFormat;
import java.util.random.RandomGenerator;

/** Gives each request its {@link RequestId} and measures it, and refuses those that come while the application stops. It is the first filter. */
public class RequestMetricsFilter implements Filter {
    private static final String RETRY_AFTER_SECONDS = "5";

    private final RequestDurationMetrics requestDurationMetrics;
    private final RequestsInFlight inFlight;
    private final RandomGenerator random;

    @Inject
    RequestMetricsFilter(
            RequestDurationMetrics requestDurationMetrics, RequestsInFlight inFlight, RandomGenerator random) {
        this.requestDurationMetrics = requestDurationMetrics;
        this.inFlight = inFlight;
        this.random = random;
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        HttpServletResponse answer = (HttpServletResponse) response;
        if (!inFlight.enter()) {
            answer.setHeader("Retry-After", RETRY_AFTER_SECONDS);
            answer.sendError(HttpServletResponse.SC_SERVICE_UNAVAILABLE);
            return;
        }
        if (inFlight.isDraining() && request.getProtocol().equals("HTTP/1.1")) {
            answer.setHeader("Connection", "close");
        }
        String id = HexFormat.of().toHexDigits(random.nextInt());
        answer.setHeader(RequestId.HEADER, id);
        long begun = System.nanoTime();
        try (RequestId named = RequestId.begin(id)) {
            chain.doFilter(request, response);
        } finally {
            inFlight.leave();
            requestDurationMetrics.add(
                    ((HttpServletRequest) request).getRequestURI(), answer.getStatus(), System.nanoTime() - begun);
        }
    }

    /** The server calls it when it begins to take the application down. */
    @Override
    public void destroy() {
        inFlight.finish();
    }
}
