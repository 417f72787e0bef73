package com.jitrace.app.web.security.address;

import jakarta.servlet.http.HttpServletRequest;
import java.net.InetAddress;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The address of the client that a request comes from, also behind proxies. No other class asks the container for it. It is an attribute of the
 * request, because an injected request is the container's own and not the one that a filter wrapped.
 */
public final class ClientAddress {
    private static final String KNOWN = "jitrace.client-address";

    /** Stands for clients whose connection ended before the container was asked for their address. */
    private static final String GONE = "0.0.0.0";

    private static final List<String> WRITTEN_BY_PROXIES =
            List.of("Forwarded", "X-Forwarded-For", "X-Forwarded-Host", "X-Forwarded-Proto", "X-Real-IP", "Via");

    private ClientAddress() {}

    /** The security filter finds the address out before anything else sees the request. */
    public static void find(HttpServletRequest request, TrustedProxies proxies) {
        String address = peer(request)
                .map(peer -> proxies.client(peer, lines(request, "Forwarded"), lines(request, "X-Forwarded-For"))
                        .getHostAddress())
                .orElse(GONE);
        request.setAttribute(KNOWN, address);
    }

    /** The address in digits, without port and zone. */
    public static String of(HttpServletRequest request) {
        if (request.getAttribute(KNOWN) instanceof String address) {
            return address;
        }
        throw new IllegalStateException("the security filter has not seen this request");
    }

    /** Whether a program on this machine asks for itself: a proxy on this machine asks for others. */
    public static boolean isThisMachine(HttpServletRequest request) {
        return WRITTEN_BY_PROXIES.stream().allMatch(name -> request.getHeader(name) == null)
                && IpNetwork.address(of(request))
                        .filter(InetAddress::isLoopbackAddress)
                        .isPresent();
    }

    /** Whether the request names a client for whom it asks. */
    static boolean isForwarded(HttpServletRequest request) {
        return request.getHeader("Forwarded") != null || request.getHeader("X-Forwarded-For") != null;
    }

    static Optional<InetAddress> peer(HttpServletRequest request) {
        return Optional.ofNullable(request.getRemoteAddr())
                .map(address -> address.replaceFirst("%.*", ""))
                .flatMap(IpNetwork::address);
    }

    static List<String> lines(HttpServletRequest request, String name) {
        return Optional.ofNullable(request.getHeaders(name))
                .map(Collections::list)
                .map(List::copyOf)
                .orElse(List.of());
    }
}
