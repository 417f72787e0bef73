package com.jitrace.app.web.security;

import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletRequestWrapper;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import org.jspecify.annotations.Nullable;

/** Adds a secret to every new session, whichever code creates it. */
final class SessionSecretRequestWrapper extends HttpServletRequestWrapper {
    private final SessionGuard sessions;
    private final HttpServletResponse response;

    SessionSecretRequestWrapper(HttpServletRequest request, HttpServletResponse response, SessionGuard sessions) {
        super(request);
        this.sessions = sessions;
        this.response = response;
    }

    @Override
    public @Nullable HttpSession getSession(boolean create) {
        HttpSession present = super.getSession(false);
        if (present != null || !create) {
            return present;
        }
        HttpSession fresh = super.getSession(true);
        sessions.bind(fresh, response);
        return fresh;
    }

    @Override
    public HttpSession getSession() {
        HttpSession session = getSession(true);
        if (session == null) {
            throw new IllegalStateException("the container gave no session");
        }
        return session;
    }
}
