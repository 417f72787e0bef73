package com.jitrace.app.organisation.session;

import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Where the request of this thread comes from. It is no bean, because jobs and start-up work ask for it without a request.
 *
 * @param address in digits as {@link java.net.InetAddress#getHostAddress} writes them; "" without a request
 * @param session the hash by which its session is kept; "" without one
 * @param factorDue whether the person has a second factor and has not shown it lately
 * @param keyLine the id that its API key shares with the key's successors; "" without a key
 */
public record RequestOrigin(String address, String session, boolean factorDue, String keyLine) {
    private static final ThreadLocal<RequestOrigin> CURRENT = new ThreadLocal<>();
    private static final int NET_GROUPS = 3;
    private static final Pattern BETWEEN_GROUPS = Pattern.compile("[.:]");

    /** A caller without a session. */
    public RequestOrigin(String address) {
        this(address, "", false, "");
    }

    /** Call it before a step that an open browser alone must not be enough for. API keys and jobs pass. */
    public static void requireRecentFactor() {
        if (current().factorDue()) {
            throw new SecondFactorRequiredException();
        }
    }

    /** Call it before a step with which a stolen API key could get a person's account. */
    public static void requirePerson() {
        if (!current().keyLine().isEmpty()) {
            throw new PersonRequiredException();
        }
    }

    /** Ends the request. */
    public interface Visit extends AutoCloseable {
        @Override
        void close();
    }

    public static RequestOrigin current() {
        return Objects.requireNonNullElseGet(CURRENT.get(), () -> new RequestOrigin(""));
    }

    public Visit enter() {
        CURRENT.set(this);
        return CURRENT::remove;
    }

    /** The part of the net that one customer of a provider can have: /24 or /48. */
    public String net() {
        return Stream.of(BETWEEN_GROUPS.split(address))
                .limit(NET_GROUPS)
                .collect(Collectors.joining(address.contains(":") ? ":" : "."));
    }
}
