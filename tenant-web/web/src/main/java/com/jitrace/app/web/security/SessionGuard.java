package com.jitrace.app.web.security;

import com.jitrace.app.organisation.account.AccountPermissions;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.session.UserSessionStore;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.Arrays;
import java.util.Base64;
import java.util.HexFormat;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import org.apache.commons.codec.digest.DigestUtils;

/**
 * Protects sessions with a secret of 256 bits in a cookie of its own; the session stores only the secret's hash. So a guessed session id of the
 * container is useless. Sessions of signed-in people are kept in the database too, where another web node finds them by that hash.
 */
public final class SessionGuard {
    static final int SECRET_BYTES = 32;
    private static final String SECRET_HASH = "jitrace.secret";
    private static final String SIGNED_IN = "jitrace.signed-in";
    private static final String SIGNED_IN_AT = "jitrace.signed-in-at";
    private static final String VERSION = "jitrace.version";
    private static final String SEEN_AT = "jitrace.seen-at";

    /** How often the database is told that a session is used. */
    private static final Duration SEEN_EACH = Duration.ofMinutes(5);

    /** The present permissions of an account; empty when it is disabled. */
    interface Standings {
        Optional<AccountPermissions> of(String accountId);
    }

    private final boolean tls;
    private final RandomGenerator random;
    private final Standings standings;
    private final UserSessionStore kept;

    SessionGuard(boolean tls, RandomGenerator random, Standings standings, UserSessionStore kept) {
        this.tls = tls;
        this.random = random;
        this.standings = standings;
        this.kept = kept;
    }

    String cookieName() {
        return tls ? "__Host-jitrace" : "jitrace-local";
    }

    /** Adds a secret to a new session. */
    void bind(HttpSession session, HttpServletResponse response) {
        byte[] secret = new byte[SECRET_BYTES];
        random.nextBytes(secret);
        String text = Base64.getUrlEncoder().withoutPadding().encodeToString(secret);
        session.setAttribute(SECRET_HASH, hash(text));
        response.addCookie(cookie(text, -1));
    }

    boolean isBound(HttpServletRequest request, HttpSession session) {
        if (!(session.getAttribute(SECRET_HASH) instanceof byte[] expected)) {
            return false;
        }
        return secrets(request).anyMatch(secret -> MessageDigest.isEqual(expected, hash(secret)));
    }

    private Stream<String> secrets(HttpServletRequest request) {
        return Stream.ofNullable(request.getCookies())
                .flatMap(Arrays::stream)
                .filter(cookie -> cookie.getName().equals(cookieName()))
                .map(Cookie::getValue);
    }

    /** Signs in with a new session id and a new secret, so that values from before the sign-in are useless. */
    public void begin(HttpServletRequest request, HttpServletResponse response, SignedInUser who) {
        boolean hadSession = request.getSession(false) != null;
        HttpSession session = request.getSession(true);
        request.changeSessionId();
        int version =
                standings.of(who.accountId()).map(AccountPermissions::version).orElse(0);
        UserSessionStore.Kept begun =
                new UserSessionStore.Kept(who.accountId(), version, session.getLastAccessedTime());
        hold(session, who, begun);
        // SessionSecretRequestWrapper may have just given a new session its secret
        if (hadSession || named(session).isEmpty()) {
            bind(session, response);
        }
        named(session).ifPresent(hash -> kept.keep(hash, begun));
    }

    private static void hold(HttpSession session, SignedInUser who, UserSessionStore.Kept begun) {
        session.setAttribute(SIGNED_IN, who);
        session.setAttribute(VERSION, begun.accountVersion());
        session.setAttribute(SIGNED_IN_AT, begun.signedInAt());
        session.setAttribute(SEEN_AT, session.getLastAccessedTime());
    }

    /** The name in the database of the session that this request has. */
    public static String name(HttpServletRequest request) {
        return named(request.getSession(false)).orElseThrow();
    }

    /** The name of a session in the database. */
    private static Optional<String> named(HttpSession session) {
        return session.getAttribute(SECRET_HASH) instanceof byte[] hash
                ? Optional.of(HexFormat.of().formatHex(hash))
                : Optional.empty();
    }

    public Optional<SignedInUser> resume(HttpServletRequest request) {
        HttpSession session = request.getSession(false);
        if (session == null) {
            return secrets(request).findFirst().flatMap(secret -> takeOver(request, secret));
        }
        if (!(session.getAttribute(SIGNED_IN) instanceof SignedInUser who)
                || !(session.getAttribute(SIGNED_IN_AT) instanceof Long since)
                || !isBound(request, session)) {
            return Optional.empty();
        }
        Optional<AccountPermissions> now = standings
                .of(who.accountId())
                .filter(standing -> Integer.valueOf(standing.version()).equals(session.getAttribute(VERSION)));
        if (now.isEmpty()
                || wasEndedElsewhere(session)
                || session.getLastAccessedTime() - since > UserSessionStore.ABSOLUTE_MAX.toMillis()) {
            named(session).ifPresent(kept::end);
            session.invalidate();
            return Optional.empty();
        }
        return now.map(AccountPermissions::who);
    }

    /** Tells the database now and then that the session is used, and hears whether it was ended on another web node. */
    private boolean wasEndedElsewhere(HttpSession session) {
        long now = session.getLastAccessedTime();
        if (session.getAttribute(SEEN_AT) instanceof Long seen && now - seen <= SEEN_EACH.toMillis()) {
            return false;
        }
        session.setAttribute(SEEN_AT, now);
        return named(session).filter(kept::seen).isEmpty();
    }

    /** Goes on with a session of another web node, or of this one before its restart. */
    private Optional<SignedInUser> takeOver(HttpServletRequest request, String secret) {
        byte[] hash = hash(secret);
        Optional<UserSessionStore.Kept> found = kept.find(HexFormat.of().formatHex(hash));
        Optional<SignedInUser> who = found.flatMap(begun -> standings
                .of(begun.accountId())
                .filter(standing -> standing.version() == begun.accountVersion())
                .map(AccountPermissions::who));
        if (found.isEmpty() || who.isEmpty()) {
            return Optional.empty();
        }
        HttpSession session = request.getSession(true);
        session.setAttribute(SECRET_HASH, hash);
        hold(session, who.get(), found.get());
        return resume(request);
    }

    public void end(HttpServletRequest request, HttpServletResponse response) {
        HttpSession session = request.getSession(false);
        if (session != null) {
            named(session).ifPresent(kept::end);
            session.invalidate();
        }
        forget(response);
    }

    void forget(HttpServletResponse response) {
        response.addCookie(cookie("", 0));
    }

    private Cookie cookie(String value, int maxAgeSeconds) {
        return secretCookie(cookieName(), value, maxAgeSeconds, tls);
    }

    public static Cookie secretCookie(String name, String value, int maxAgeSeconds, boolean tls) {
        Cookie cookie = new Cookie(name, value);
        cookie.setHttpOnly(true);
        cookie.setSecure(tls);
        cookie.setPath("/");
        cookie.setMaxAge(maxAgeSeconds);
        cookie.setAttribute("SameSite", "Lax");
        return cookie;
    }

    private static byte[] hash(String text) {
        return DigestUtils.sha256(text.getBytes(StandardCharsets.US_ASCII));
    }
}
