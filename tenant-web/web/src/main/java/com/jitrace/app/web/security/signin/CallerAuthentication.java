package com.jitrace.app.web.security.signin;

import com.jitrace.app.organisation.account.ApiKeyAuthenticator;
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
import jakarta.servlet.http.HttpServletRequest;
import java.util.Optional;

/**
 * Recognises the caller of a request by an API key or the session. It never writes an answer, because it runs before the filters and the answer
 * would lack their headers; {@link SecurityFilter} refuses requests.
 */
@ApplicationScoped
public class CallerAuthentication {
    private static final String BEARER = "Bearer ";

    private final ApiKeyAuthenticator apiKeyAuthenticator;
    private final SessionGuard sessions;
    private final SessionAssuranceService sessionAssuranceService;
    private final SignOnService signOnService;
    private final DatabaseDeadline.Limit limit;

    @Inject
    CallerAuthentication(
            ApiKeyAuthenticator apiKeyAuthenticator,
            SessionGuard sessions,
            SessionAssuranceService sessionAssuranceService,
            SignOnService signOnService,
            DatabaseDeadline.Limit limit) {
        this.apiKeyAuthenticator = apiKeyAuthenticator;
        this.sessions = sessions;
        this.sessionAssuranceService = sessionAssuranceService;
        this.signOnService = signOnService;
        this.limit = limit;
    }

    /** Empty for an anonymous request. The request's attributes tell the filter if a key was refused or the look-up failed. */
    public Optional<SignedInPrincipal> identify(HttpServletRequest request) {
        try {
            return ConsumerRequests.includes(request) ? withinDeadline(request) : byKeyOrSession(request);
        } catch (RuntimeException e) {
            // the container would answer 500 without a body
            request.setAttribute(SecurityFilter.CALLER_UNKNOWN, e);
            return Optional.empty();
        }
    }

    /** While the database fails, a consumer's request counts as anonymous. */
    private Optional<SignedInPrincipal> withinDeadline(HttpServletRequest request) {
        try (DatabaseDeadline deadline = limit.forReading()) {
            try {
                return byKeyOrSession(request);
            } catch (RuntimeException e) {
                if (!DatabaseDeadline.wasMissed()) {
                    throw e;
                }
                return Optional.empty();
            }
        }
    }

    private Optional<SignedInPrincipal> byKeyOrSession(HttpServletRequest request) {
        String authorization = request.getHeader("Authorization");
        if (authorization == null) {
            return sessions.resume(request)
                    .filter(who -> isTrusted(request, who))
                    .map(SignedInPrincipal::new);
        }
        Optional<SignedInPrincipal> caller = Optional.of(authorization)
                .filter(header -> header.startsWith(BEARER))
                .flatMap(header -> apiKeyAuthenticator.holder(
                        header.substring(BEARER.length()).trim()))
                .map(holder -> new SignedInPrincipal(holder.who(), holder.scopes(), holder.keyLine()));
        caller.ifPresentOrElse(
                known -> {
                    request.setAttribute(SecurityFilter.KEY_SCOPES, known.scopes());
                    request.setAttribute(SecurityFilter.KEY_LINE, known.keyLine());
                },
                () -> request.setAttribute(SecurityFilter.KEY_REFUSED, true));
        return caller;
    }

    private boolean isTrusted(HttpServletRequest request, SignedInUser who) {
        String session = SessionGuard.name(request);
        SessionAssuranceService.Level level = sessionAssuranceService.of(session);
        return (level != SessionAssuranceService.Level.FEDERATED || signOnService.stillBelongs(who))
                && new SessionTrust(session, level).admits(request);
    }
}
