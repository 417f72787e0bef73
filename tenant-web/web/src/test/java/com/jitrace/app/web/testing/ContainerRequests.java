package com.jitrace.app.web.testing;

import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.SignedInPrincipal;
import com.jitrace.app.organisation.factor.SessionAssuranceService;
import com.jitrace.app.organisation.session.UserSessionStore;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.security.SessionTrust;
import com.jitrace.app.web.security.signin.CallerAuthentication;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.security.Principal;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Does what a server does before the first filter: opens the request's beans, and asks the product who the caller is. */
final class ContainerRequests extends HttpFilter {
    /** Names a kept session, because this server has no sign-in page. */
    static final String SESSION_HEADER = "X-Test-Session";

    private static final long serialVersionUID = 1L;
    private static final int DRAINED_BYTES_MAX = 16 << 20;

    @Override
    protected void doFilter(HttpServletRequest request, HttpServletResponse response, FilterChain chain)
            throws IOException, ServletException {
        TestApplication application = TestApplication.running();
        try (TestApplication.Request open = application.request()) {
            application.the(ContainerServices.class).begin(request);
            Optional<SignedInPrincipal> byKey =
                    application.the(CallerAuthentication.class).identify(request);
            Optional<SignedInPrincipal> caller =
                    byKeptSession(application, request).or(() -> byKey);
            caller.ifPresent(known -> open.signIn(known.signedIn()));
            chain.doFilter(
                    new HttpServletRequestWrapper(request) {
                        @Override
                        public @Nullable Principal getUserPrincipal() {
                            return caller.orElse(null);
                        }
                    },
                    response);
        }
        drain(request);
    }

    private static Optional<SignedInPrincipal> byKeptSession(TestApplication application, HttpServletRequest request) {
        String session = request.getHeader(SESSION_HEADER);
        if (session == null || !new SessionTrust(session, SessionAssuranceService.Level.FULL).admits(request)) {
            return Optional.empty();
        }
        String account = application
                .the(UserSessionStore.class)
                .find(session)
                .orElseThrow()
                .accountId();
        return Optional.of(new SignedInPrincipal(
                application.the(AccountService.class).byId(account).orElseThrow()));
    }

    /** Jetty closes a connection without notice if a refused request's body has not arrived yet, and the client's next request on it would fail. */
    private static void drain(HttpServletRequest request) throws IOException {
        long length = request.getContentLengthLong();
        if (length > 0 && length <= DRAINED_BYTES_MAX) {
            request.getInputStream().transferTo(OutputStream.nullOutputStream());
        }
    }
}
