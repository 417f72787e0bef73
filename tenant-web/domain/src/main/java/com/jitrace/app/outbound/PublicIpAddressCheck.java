package com.jitrace.app.outbound;

import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.util.List;

/** Tells public addresses from those that IANA's special-purpose registries (RFC 6890) reserve. */
final class PublicIpAddressCheck {
    /** @param prefix the first bytes in hex */
    private record Network(String prefix, int bits) {
        boolean contains(int firstFourBytes) {
            int start = Integer.parseUnsignedInt(prefix, 16) << (Integer.SIZE - 4 * prefix.length());
            return (start ^ firstFourBytes) >>> (Integer.SIZE - bits) == 0;
        }
    }

    private static final List<Network> RESERVED_V4 = List.of(
            new Network("00", 8), // this network
            new Network("0a", 8), // 10/8
            new Network("6440", 10), // 100.64/10, shared by a provider's customers
            new Network("7f", 8), // loopback
            new Network("a9fe", 16), // link-local
            new Network("ac10", 12), // 172.16/12
            new Network("c00000", 24), // protocol assignments
            new Network("c00002", 24), // documentation
            new Network("c0a8", 16), // 192.168/16
            new Network("c612", 15), // benchmarks
            new Network("c63364", 24), // documentation
            new Network("cb0071", 24), // documentation
            new Network("e0", 3)); // multicast and above

    private static final Network GLOBAL_V6 = new Network("20", 3);
    private static final List<Network> RESERVED_V6 = List.of(
            new Network("2001", 23), // protocol assignments, Teredo among them
            new Network("20010db8", 32), // documentation
            new Network("2002", 16)); // 6to4, which can wrap a private address

    private PublicIpAddressCheck() {}

    static boolean is(InetAddress address) {
        byte[] bytes = address.getAddress();
        int start = ByteBuffer.wrap(bytes).getInt();
        return bytes.length == Integer.BYTES
                ? RESERVED_V4.stream().noneMatch(network -> network.contains(start))
                : GLOBAL_V6.contains(start) && RESERVED_V6.stream().noneMatch(network -> network.contains(start));
    }
}
