package com.jitrace.app.web.security.signin;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInPrincipal;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.factor.SessionAssuranceService;
import com.jitrace.app.organisation.signon.SignOnService;
import com.jitrace.app.organisation.tenancy.DatabaseDeadline;
import com.jitrace.app.web.security.SecurityFilter;
import com.jitrace.app.web.security.SessionGuard;
import com.jitrace.app.web.security.SessionTrust;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.security.enterprise.AuthenticationStatus;
import jakarta.security.enterprise.authentication.mechanism.http.HttpAuthenticationMechanism;
import jakarta.security.enterprise.authentication.mechanism.http.HttpMessageContext;
import jakarta.security.enterprise.credential.Credential;
import jakarta.security.enterprise.identitystore.CredentialValidationResult;
import jakarta.security.enterprise.identitystore.IdentityStoreHandler;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Authenticates requests by the password on the sign-in page, an API key or the session. It never writes an answer, because it runs before the
 * filters and the answer would lack their headers; {@link SecurityFilter} refuses requests.
 */
@ApplicationScoped
public class CallerAuthentication implements HttpAuthenticationMechanism {
    private static final String BEARER = "Bearer ";
    private final IdentityStoreHandler stores;
    private final SessionGuard sessions;
    private final SessionAssuranceService sessionAssuranceService;
    private final SignOnService signOnService;
    private final DatabaseDeadline.Limit limit;

    @Inject
    CallerAuthentication(
            IdentityStoreHandler stores,
            SessionGuard sessions,
            SessionAssuranceService sessionAssuranceService,
            SignOnService signOnService,
            DatabaseDeadline.Limit limit) {
        this.limit = limit;
        this.signOnService = signOnService;
        this.sessionAssuranceService = sessionAssuranceService;
        this.stores = stores;
        this.sessions = sessions;
    }

    @Override
    public AuthenticationStatus validateRequest(
            HttpServletRequest request, HttpServletResponse response, HttpMessageContext context) {
        if (context.isAuthenticationRequest()) {
            Optional<SignedInPrincipal> caller =
                    check(context.getAuthParameters().getCredential());
            caller.ifPresent(c -> sessions.begin(request, response, c.signedIn()));
            return caller.map(c -> admit(c, context)).orElse(AuthenticationStatus.SEND_FAILURE);
        }
        return identify(request, context);
    }

    AuthenticationStatus identify(HttpServletRequest request, HttpMessageContext context) {
        try {
            return ConsumerRequests.includes(request)
                    ? withinDeadline(request, context)
                    : byKeyOrSession(request, context);
        } catch (RuntimeException e) {
            // the container would answer 500 without a body
            request.setAttribute(SecurityFilter.CALLER_UNKNOWN, e);
            return context.doNothing();
        }
    }

    /** While the database fails, a consumer's request counts as anonymous. */
    private AuthenticationStatus withinDeadline(HttpServletRequest request, HttpMessageContext context) {
        try (DatabaseDeadline deadline = limit.forReading()) {
            try {
                return byKeyOrSession(request, context);
            } catch (RuntimeException e) {
                if (!DatabaseDeadline.wasMissed()) {
                    throw e;
                }
                return context.doNothing();
            }
        }
    }

    private AuthenticationStatus byKeyOrSession(HttpServletRequest request, HttpMessageContext context) {
        String authorization = request.getHeader("Authorization");
        if (authorization != null) {
            Optional<SignedInPrincipal> caller = authorization.startsWith(BEARER)
                    ? check(new ApiKeyCredential(
                            authorization.substring(BEARER.length()).trim()))
                    : Optional.empty();
            if (caller.isEmpty()) {
                request.setAttribute(SecurityFilter.KEY_REFUSED, Boolean.TRUE);
            }
            caller.ifPresent(c -> request.setAttribute(SecurityFilter.KEY_SCOPES, c.scopes()));
            caller.ifPresent(c -> request.setAttribute(SecurityFilter.KEY_LINE, c.keyLine()));
            return caller.map(c -> admit(c, context)).orElseGet(context::doNothing);
        }
        return sessions.resume(request)
                .filter(who -> isTrusted(request, who))
                .map(who -> admit(new SignedInPrincipal(who), context))
                .orElseGet(context::doNothing);
    }

    private boolean isTrusted(HttpServletRequest request, SignedInUser who) {
        String session = SessionGuard.name(request);
        SessionAssuranceService.Level level = sessionAssuranceService.of(session);
        return (level != SessionAssuranceService.Level.FEDERATED || signOnService.stillBelongs(who))
                && new SessionTrust(session, level).admits(request);
    }

    private Optional<SignedInPrincipal> check(Credential credential) {
        CredentialValidationResult result = stores.validate(credential);
        return result.getStatus() == CredentialValidationResult.Status.VALID
                        && result.getCallerPrincipal() instanceof SignedInPrincipal caller
                ? Optional.of(caller)
                : Optional.empty();
    }

    private static AuthenticationStatus admit(SignedInPrincipal caller, HttpMessageContext context) {
        return context.notifyContainerAboutLogin(
                caller, caller.signedIn().roles().stream().map(Role::name).collect(Collectors.toSet()));
    }
}
