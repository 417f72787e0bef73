package com.jitrace.app.web.security;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.AccountPermissions;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.session.UserSessionStore;
import jakarta.servlet.http.Cookie;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.servlet.http.HttpServletResponse;
import jakarta.servlet.http.HttpSession;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class SessionGuardTest {
    private static final long MINUTE_MILLIS = 60_000;
    private static final SignedInUser WHO =
            new SignedInUser("a".repeat(32), "Ann", "b".repeat(32), "Brand", Set.of(Role.BRAND_USER));

    private final Map<String, UserSessionStore.Kept> stored = new HashMap<>();
    private final List<Cookie> cookies = new ArrayList<>();
    private long now = 1_000_000;
    private int version = 3;

    @Test
    void anotherWebNodeGoesOnWithTheSessionUntilItIsEnded() {
        Node first = new Node();
        first.sessions.begin(first.request(), first.response(), WHO);
        assertThat(first.sessions.resume(first.request())).contains(WHO);
        Node second = new Node();
        assertThat(second.sessions.resume(second.request())).contains(WHO);
        second.sessions.end(second.request(), second.response());
        assertThat(new Node().resumed()).isEmpty();
        now += 6 * MINUTE_MILLIS;
        cookies.removeIf(cookie -> cookie.getValue().isEmpty());
        assertThat(first.resumed()).as("ended on the other node").isEmpty();
    }

    @Test
    void neitherAnotherSecretNorChangedRightsOpenIt() {
        Node first = new Node();
        first.sessions.begin(first.request(), first.response(), WHO);
        version++;
        assertThat(new Node().resumed()).isEmpty();
        version--;
        assertThat(new Node().resumed()).contains(WHO);
        Cookie secret = cookies.get(cookies.size() - 1);
        secret.setValue("A" + secret.getValue().substring(1) + "x");
        assertThat(new Node().resumed()).isEmpty();
    }

    /** A web node with at most one session; all share the browser's cookies and the stored sessions. */
    private final class Node {
        private final SessionGuard sessions = new SessionGuard(
                false, new Random(now), account -> Optional.of(new AccountPermissions(WHO, version)), new Memory());
        private final Map<String, Object> attributes = new HashMap<>();
        private boolean open;

        Optional<SignedInUser> resumed() {
            return sessions.resume(request());
        }

        HttpServletRequest request() {
            return FakeWeb.fake(HttpServletRequest.class, (proxy, called, arguments) -> switch (called.getName()) {
                case "getCookies" -> cookies.toArray(Cookie[]::new);
                case "changeSessionId" -> "another";
                case "getSession" -> session((Boolean) arguments[0]);
                default -> throw new UnsupportedOperationException(called.getName());
            });
        }

        private @Nullable HttpSession session(boolean create) {
            open |= create;
            return !open
                    ? null
                    : FakeWeb.fake(HttpSession.class, (proxy, called, arguments) -> switch (called.getName()) {
                        case "getAttribute" -> attributes.get((String) arguments[0]);
                        case "setAttribute" -> attributes.put((String) arguments[0], arguments[1]);
                        case "getLastAccessedTime" -> now;
                        case "invalidate" -> open = false;
                        default -> throw new UnsupportedOperationException(called.getName());
                    });
        }

        HttpServletResponse response() {
            return FakeWeb.fake(
                    HttpServletResponse.class, (proxy, called, arguments) -> cookies.add((Cookie) arguments[0]));
        }
    }

    private final class Memory implements UserSessionStore {
        @Override
        public void keep(String secretHash, Kept session) {
            stored.put(secretHash, session);
        }

        @Override
        public Optional<Kept> find(String secretHash) {
            return Optional.ofNullable(stored.get(secretHash));
        }

        @Override
        public boolean seen(String secretHash) {
            return stored.containsKey(secretHash);
        }

        @Override
        public void end(String secretHash) {
            stored.remove(secretHash);
        }
    }
}
