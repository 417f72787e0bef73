package com.jitrace.app.web.security.address;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An address, or all addresses that begin like it.
 *
 * @param prefixBits number of leading bits that an address has in common with {@code start}; 0 would be every address and is refused
 */
record IpNetwork(InetAddress start, int prefixBits) {
    private static final Pattern TEXT = Pattern.compile("([^/]+)(?:/([1-9][0-9]{0,2}))?");
    private static final String OCTET = "(?:25[0-5]|2[0-4][0-9]|1[0-9]{2}|[1-9]?[0-9])";

    /** What {@link InetAddress} reads without asking a name server, and without the shortened forms of IPv4 that mean something else elsewhere. */
    private static final Pattern LITERAL =
            Pattern.compile(OCTET + "(?:\\." + OCTET + "){3}|(?=.{2,45}$)[0-9A-Fa-f]{0,4}:[0-9A-Fa-f:]*(?:[0-9.]*)");

    IpNetwork {
        if (prefixBits < 1 || prefixBits > bits(start)) {
            throw new IllegalArgumentException("a network of " + prefixBits + " bits");
        }
    }

    /** Reads {@code 10.0.0.1}, {@code 10.0.0.0/8}, {@code 2001:db8::1} or {@code 2001:db8::/32}; empty for anything else. */
    static Optional<IpNetwork> read(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        Optional<String> length = Optional.ofNullable(parts.group(2));
        return address(parts.group(1))
                .filter(start -> length.map(Integer::parseInt).orElse(1) <= bits(start))
                .map(start -> new IpNetwork(start, length.map(Integer::parseInt).orElseGet(() -> bits(start))));
    }

    /** Reads an IPv4 or IPv6 address in digits; names are never looked up. */
    static Optional<InetAddress> address(String text) {
        if (!LITERAL.matcher(text).matches()) {
            return Optional.empty();
        }
        try {
            return Optional.of(InetAddress.getByName(text));
        } catch (UnknownHostException notAnAddress) {
            return Optional.empty();
        }
    }

    boolean contains(InetAddress address) {
        byte[] ours = start.getAddress();
        byte[] theirs = address.getAddress();
        if (ours.length != theirs.length) {
            return false;
        }
        for (int bit = 0; bit < prefixBits; bit++) {
            int mask = 0x80 >> bit % Byte.SIZE;
            if (((ours[bit / Byte.SIZE] ^ theirs[bit / Byte.SIZE]) & mask) != 0) {
                return false;
            }
        }
        return true;
    }

    private static int bits(InetAddress address) {
        return address.getAddress().length * Byte.SIZE;
    }
}
