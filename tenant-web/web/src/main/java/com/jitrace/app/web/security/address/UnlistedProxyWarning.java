package com.jitrace.app.web.security.address;

import jakarta.servlet.http.HttpServletRequest;
import java.net.InetAddress;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Logger;

/** Tells the operator, once after each start, of a proxy on the local network that JITRACE_PROXIES does not name. */
public final class UnlistedProxyWarning {
    private static final Logger LOG = Logger.getLogger(UnlistedProxyWarning.class.getName());
    private static final String UNIQUE_LOCAL = "fc00::/7";

    private final TrustedProxies proxies;
    private final AtomicBoolean given = new AtomicBoolean();

    public UnlistedProxyWarning(TrustedProxies proxies) {
        this.proxies = proxies;
    }

    /** Returns whether this request caused the warning. */
    public boolean examine(HttpServletRequest request) {
        if (given.get() || !ClientAddress.isForwarded(request)) {
            return false;
        }
        Optional<InetAddress> unlisted =
                ClientAddress.peer(request).filter(peer -> isLocal(peer) && !proxies.trusts(peer));
        if (unlisted.isEmpty() || given.getAndSet(true)) {
            return false;
        }
        LOG.warning(unlisted.get().getHostAddress() + " forwards requests, but JITRACE_PROXIES does not name it. All"
                + " consumers behind it count as one: copied codes are hardly noticed, and no place is guessed."
                + " If it is your proxy, add it to JITRACE_PROXIES.");
        return true;
    }

    private static boolean isLocal(InetAddress address) {
        return address.isLoopbackAddress()
                || address.isSiteLocalAddress()
                || IpNetwork.read(UNIQUE_LOCAL).orElseThrow().contains(address);
    }
}
