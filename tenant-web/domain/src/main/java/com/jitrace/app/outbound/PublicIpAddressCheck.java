package com.jitrace.app.outbound;

import inet.ipaddr.IPAddress;
import inet.ipaddr.IPAddressNetwork.IPAddressGenerator;
import inet.ipaddr.IPAddressString;
import java.net.InetAddress;
import java.util.List;
import java.util.stream.Stream;

/** Tells public addresses from those that IANA's special-purpose registries (RFC 6890) reserve. */
final class PublicIpAddressCheck {
    private static final IPAddress GLOBAL_V6 = new IPAddressString("2000::/3").getAddress();
    private static final List<IPAddress> RESERVED = Stream.of(
                    "0.0.0.0/8", // this network
                    "10.0.0.0/8", // private
                    "100.64.0.0/10", // shared by a provider's customers
                    "127.0.0.0/8", // loopback
                    "169.254.0.0/16", // link-local
                    "172.16.0.0/12", // private
                    "192.0.0.0/24", // protocol assignments
                    "192.0.2.0/24", // documentation
                    "192.168.0.0/16", // private
                    "198.18.0.0/15", // benchmarks
                    "198.51.100.0/24", // documentation
                    "203.0.113.0/24", // documentation
                    "224.0.0.0/3", // multicast and above
                    "2001::/23", // protocol assignments, Teredo among them
                    "2001:db8::/32", // documentation
                    "2002::/16") // 6to4, which can wrap a private address
            .map(network -> new IPAddressString(network).getAddress())
            .toList();

    private PublicIpAddressCheck() {}

    static boolean is(InetAddress address) {
        IPAddress asked = new IPAddressGenerator().from(address.getAddress());
        return (asked.isIPv4() || GLOBAL_V6.contains(asked))
                && RESERVED.stream().noneMatch(network -> network.contains(asked));
    }
}
