package com.jitrace.app.web.security.signin;

import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.tenancy.DatabaseDeadline;
import com.jitrace.app.sync.projection.ProjectionWaiter;
import jakarta.inject.Inject;
import jakarta.servlet.Filter;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.ServletRequest;
import jakarta.servlet.ServletResponse;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;

/** Holds a signed-in request until its organisation's read model has what is final for others, such as a shipment to it. */
public class ReadModelCatchUpFilter implements Filter {
    private final CurrentUser user;
    private final ProjectionWaiter projectionWaiter;

    @Inject
    public ReadModelCatchUpFilter(CurrentUser user, ProjectionWaiter projectionWaiter) {
        this.user = user;
        this.projectionWaiter = projectionWaiter;
    }

    @Override
    public void doFilter(ServletRequest request, ServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        // a consumer's check then does not pay for a bean of the request
        if (((HttpServletRequest) request).getUserPrincipal() != null) {
            awaitReadModel();
        }
        chain.doFilter(request, response);
    }

    private void awaitReadModel() {
        try {
            user.who().ifPresent(who -> projectionWaiter.await(who.organisation()));
        } catch (RuntimeException e) {
            // only consumers' requests have a deadline here, and they do not need the caller's read model
            if (!DatabaseDeadline.wasMissed()) {
                throw e;
            }
        }
    }
}
