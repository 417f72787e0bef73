package com.jitrace.app.web.security.address;

import java.net.InetAddress;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The proxies that may say for whom they ask, in {@code Forwarded} (RFC 7239) or {@code X-Forwarded-For}. Each proxy adds the address of its own
 * client at the end, so the header is read from its end, and only as long as the address that was read last is one of these proxies. What stands
 * before that may be invented by the client.
 */
public record TrustedProxies(List<IpNetwork> networks) {
    public static final TrustedProxies NONE = new TrustedProxies(List.of());

    private static final String PORT = "(?::(?:[0-9]{1,5}|_[\\w.-]{1,40}))?";
    private static final Pattern NODE =
            Pattern.compile("\\[([0-9A-Fa-f:.]{2,45})]" + PORT + "|([0-9.]{7,15})" + PORT + "|([0-9A-Fa-f:.]{2,45})");
    private static final Pattern PAIR =
            Pattern.compile("\\s*+([\\w!#$%&'*+.^`|~-]++)=(?:\"([^\"\\\\]*+)\"|([^\\s\"\\\\]++))\\s*+");

    public TrustedProxies {
        networks = List.copyOf(networks);
    }

    /** Reads addresses and networks that are separated by commas. */
    public static TrustedProxies read(String list) {
        return new TrustedProxies(Arrays.stream(list.split(",", -1))
                .map(String::strip)
                .map(text -> IpNetwork.read(text)
                        .orElseThrow(() -> new IllegalArgumentException(
                                "JITRACE_PROXIES must be addresses or networks, separated by commas, like"
                                        + " 127.0.0.1,10.1.2.0/24,2001:db8::/32; \"" + text + "\" is none")))
                .toList());
    }

    /**
     * The last address on the way from the client to this server that is not one of these proxies, or the first one if all are. An unreadable entry
     * ends the way, so the client then counts as the proxy that wrote it. The same holds when both headers are there and name different clients:
     * a proxy writes one of them and may pass on the other as the client sent it.
     *
     * @param peer the address from which the connection comes
     * @param forwarded the lines of {@code Forwarded}
     * @param forwardedFor the lines of {@code X-Forwarded-For}
     */
    InetAddress client(InetAddress peer, List<String> forwarded, List<String> forwardedFor) {
        Set<InetAddress> named = Stream.of(
                        way(forwarded, TrustedProxies::forwardedNode), way(forwardedFor, TrustedProxies::node))
                .filter(way -> !way.isEmpty())
                .map(way -> lastStranger(peer, way))
                .collect(Collectors.toSet());
        return named.size() == 1 ? named.iterator().next() : peer;
    }

    private InetAddress lastStranger(InetAddress peer, List<Optional<InetAddress>> way) {
        InetAddress known = peer;
        for (int i = way.size() - 1; i >= 0 && trusts(known) && way.get(i).isPresent(); i--) {
            known = way.get(i).get();
        }
        return known;
    }

    boolean trusts(InetAddress address) {
        return networks.stream().anyMatch(network -> network.contains(address));
    }

    /** The entries of all lines in their order. A quoted comma splits its entry, which then cannot be read. */
    private static List<Optional<InetAddress>> way(
            List<String> lines, Function<String, Optional<InetAddress>> readEntry) {
        return lines.stream()
                .filter(line -> !line.isBlank())
                .flatMap(line -> Arrays.stream(line.split(",", -1)))
                .map(readEntry)
                .toList();
    }

    /** The node of {@code for=…} among the pairs of one entry; empty unless each pair can be read and exactly one is it. */
    private static Optional<InetAddress> forwardedNode(String entry) {
        Optional<String> node = Optional.empty();
        for (String text : entry.split(";", -1)) {
            Matcher pair = PAIR.matcher(text);
            if (!pair.matches()) {
                return Optional.empty();
            }
            if (pair.group(1).equalsIgnoreCase("for")) {
                if (node.isPresent()) {
                    return Optional.empty();
                }
                node = Optional.ofNullable(pair.group(2)).or(() -> Optional.ofNullable(pair.group(3)));
            }
        }
        return node.flatMap(TrustedProxies::node);
    }

    /** An address with or without a port; empty for "unknown", hidden names and all else. */
    private static Optional<InetAddress> node(String text) {
        Matcher node = NODE.matcher(text.strip());
        return node.matches()
                ? Stream.of(1, 2, 3)
                        .flatMap(group -> Stream.ofNullable(node.group(group)))
                        .findFirst()
                        .flatMap(IpNetwork::address)
                : Optional.empty();
    }
}
