package com.jitrace.app.outbound;

import com.jitrace.app.outbound.OutboundException.Reason;
import java.net.InetAddress;
import java.net.URI;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which addresses may be called; it opens nothing.
 *
 * @param listed {@code host:port} in lower case: servers that the operators allow whatever their address, and without TLS
 * @param loopback whether this machine may be called, as in a demo
 */
public record OutboundPolicy(Set<String> listed, boolean loopback) {
    public static final OutboundPolicy PUBLIC_ONLY = new OutboundPolicy(Set.of(), false);
    public static final int ADDRESS_CHARACTERS_MAX = 2_000;

    static final int PORT_MAX = 65_535;

    /** @param listed separated by commas or blanks */
    public static OutboundPolicy read(String listed, boolean loopback) {
        return new OutboundPolicy(
                Stream.of(listed.toLowerCase(Locale.ROOT).split("[,\\s]+"))
                        .filter(one -> !one.isEmpty())
                        .collect(Collectors.toUnmodifiableSet()),
                loopback);
    }

    /** Allows the server of an address that the operators have named elsewhere. */
    public static OutboundPolicy listing(URI address) {
        return read(address.getHost() + ":" + port(address), false);
    }

    boolean lists(String host, int port) {
        return listed.contains(host.toLowerCase(Locale.ROOT) + ":" + port);
    }

    /** @param addresses all that the host's name stands for; one that is not allowed refuses the host */
    Optional<Reason> refusal(String host, int port, boolean encrypted, List<InetAddress> addresses) {
        if (addresses.isEmpty()) {
            return Optional.of(Reason.UNKNOWN_HOST);
        }
        if (lists(host, port) || (loopback && addresses.stream().allMatch(InetAddress::isLoopbackAddress))) {
            return Optional.empty();
        }
        if (!addresses.stream().allMatch(PublicIpAddressCheck::is)) {
            return Optional.of(Reason.NOT_PUBLIC);
        }
        return encrypted ? Optional.empty() : Optional.of(Reason.NOT_ENCRYPTED);
    }

    static boolean isWellFormed(URI address) {
        return (isEncrypted(address) || "http".equalsIgnoreCase(address.getScheme()))
                && address.getHost() != null
                && address.getRawUserInfo() == null;
    }

    static boolean isEncrypted(URI address) {
        return "https".equalsIgnoreCase(address.getScheme());
    }

    static int port(URI address) {
        if (address.getPort() >= 0) {
            return address.getPort();
        }
        return isEncrypted(address) ? 443 : 80;
    }
}
