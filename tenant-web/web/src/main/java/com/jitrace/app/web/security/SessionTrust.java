package com.jitrace.app.web.security;

import com.jitrace.app.organisation.factor.SessionAssuranceService;
import com.jitrace.app.organisation.session.RequestOrigin;
import jakarta.servlet.http.HttpServletRequest;

/**
 * How far the session of a request is trusted. One that lacks its second factor is signed in on one page alone, and a stranger everywhere else.
 *
 * @param session the hash by which it is kept
 */
public record SessionTrust(String session, SessionAssuranceService.Level level) {
    private static final String ATTRIBUTE = "jitrace.trust";

    static SessionTrust of(HttpServletRequest request) {
        return request.getAttribute(ATTRIBUTE) instanceof SessionTrust trust
                ? trust
                : new SessionTrust("", SessionAssuranceService.Level.ENDED);
    }

    /** Notes itself at the request, and says whether the request counts as signed in. */
    public boolean admits(HttpServletRequest request) {
        request.setAttribute(ATTRIBUTE, this);
        return switch (level) {
            case FULL, STALE, FEDERATED -> true;
            case MUST_SHOW, MUST_ADD -> request.getRequestURI().equals(door());
            case ENDED -> false;
        };
    }

    /** The page for a request that does not count as signed in. */
    String door() {
        return switch (level) {
            case MUST_SHOW -> "/console/confirm.xhtml";
            case MUST_ADD -> "/console/factors.xhtml";
            default -> "/console/signin.xhtml";
        };
    }

    RequestOrigin caller(String address, String keyLine) {
        return new RequestOrigin(
                address,
                session,
                level == SessionAssuranceService.Level.STALE || level == SessionAssuranceService.Level.MUST_SHOW,
                keyLine);
    }
}
