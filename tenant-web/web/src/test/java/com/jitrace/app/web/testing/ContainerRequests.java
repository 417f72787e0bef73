package com.jitrace.app.web.testing;

import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.SignedInPrincipal;
import com.jitrace.app.organisation.factor.SessionAssuranceService;
import com.jitrace.app.organisation.session.UserSessionStore;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.security.SessionTrust;
import com.jitrace.app.web.security.signin.CallerAuthentication;
import jakarta.security.enterprise.AuthenticationStatus;
import jakarta.security.enterprise.authentication.mechanism.http.HttpMessageContextWrapper;
import jakarta.servlet.FilterChain;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpFilter;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import java.io.IOException;
import java.io.OutputStream;
import java.security.Principal;
import java.util.Set;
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
            Login login = new Login();
            application.the(CallerAuthentication.class).validateRequest(request, response, login);
            String session = request.getHeader(SESSION_HEADER);
            if (session != null && new SessionTrust(session, SessionAssuranceService.Level.FULL).admits(request)) {
                String account = application
                        .the(UserSessionStore.class)
                        .find(session)
                        .orElseThrow()
                        .accountId();
                login.caller = new SignedInPrincipal(
                        application.the(AccountService.class).byId(account).orElseThrow());
            }
            if (login.caller instanceof SignedInPrincipal known) {
                open.signIn(known.signedIn());
            }
            chain.doFilter(
                    new HttpServletRequestWrapper(request) {
                        @Override
                        public @Nullable Principal getUserPrincipal() {
                            return login.caller;
                        }
                    },
                    response);
        }
        drain(request);
    }

    /** Jetty closes a connection without notice if a refused request's body has not arrived yet, and the client's next request on it would fail. */
    private static void drain(HttpServletRequest request) throws IOException {
        long length = request.getContentLengthLong();
        if (length > 0 && length <= DRAINED_BYTES_MAX) {
            request.getInputStream().transferTo(OutputStream.nullOutputStream());
        }
    }

    /** Notes the caller. It wraps nothing, because the product calls only these methods for an API key. */
    private static final class Login extends HttpMessageContextWrapper {
        private @Nullable Principal caller;

        Login() {
            super(null);
        }

        @Override
        public boolean isAuthenticationRequest() {
            return false;
        }

        @Override
        public AuthenticationStatus doNothing() {
            return AuthenticationStatus.NOT_DONE;
        }

        @Override
        public AuthenticationStatus notifyContainerAboutLogin(Principal principal, Set<String> roles) {
            caller = principal;
            return AuthenticationStatus.SUCCESS;
        }
    }
}
