package com.jitrace.app.web.security.address;

import inet.ipaddr.AddressStringParameters.RangeParameters;
import inet.ipaddr.IPAddress;
import inet.ipaddr.IPAddressNetwork.IPAddressGenerator;
import inet.ipaddr.IPAddressString;
import inet.ipaddr.IPAddressStringParameters;
import java.net.InetAddress;
import java.util.Objects;
import java.util.Optional;

/** One address, or all addresses with a common prefix. */
record IpNetwork(IPAddress block) {
    private static final IPAddressStringParameters STRICT = strictForms();

    /** Reads {@code 10.0.0.1}, {@code 10.0.0.0/8}, {@code 2001:db8::1} or {@code 2001:db8::/32}. Anything else is refused, also the prefix length 0. */
    static Optional<IpNetwork> read(String text) {
        return parse(text).flatMap(written -> {
            IPAddress start = host(written);
            int bits = Objects.requireNonNullElse(written.getNetworkPrefixLength(), start.getBitCount());
            return bits >= 1 && bits <= start.getBitCount()
                    ? Optional.of(new IpNetwork(start.toPrefixBlock(bits)))
                    : Optional.empty();
        });
    }

    /** Reads an IPv4 or IPv6 address in digits; names are never looked up. */
    static Optional<InetAddress> address(String text) {
        return parse(text)
                .filter(written -> !written.isPrefixed())
                .map(written -> host(written).toInetAddress());
    }

    boolean contains(InetAddress address) {
        return block.contains(new IPAddressGenerator().from(address.getAddress()));
    }

    private static Optional<IPAddress> parse(String text) {
        return Optional.ofNullable(new IPAddressString(text, STRICT).getAddress());
    }

    /** An IPv4 address in the notation of IPv6 counts as IPv4, as it does for a socket. */
    private static IPAddress host(IPAddress written) {
        IPAddress host = written.getLower().withoutPrefixLength();
        return host.isIPv6() && host.toIPv6().isIPv4Mapped() ? host.toIPv6().getEmbeddedIPv4Address() : host;
    }

    /** Shortened, octal and wildcard forms are refused, because other programs read them differently. */
    private static IPAddressStringParameters strictForms() {
        IPAddressStringParameters.Builder forms = new IPAddressStringParameters.Builder()
                .allowEmpty(false)
                .allowAll(false)
                .allowSingleSegment(false)
                .allowPrefixOnly(false)
                .allowMask(false)
                .allowWildcardedSeparator(false)
                .allow_inet_aton(false)
                .setRangeOptions(RangeParameters.NO_RANGE);
        forms.getIPv4AddressParametersBuilder()
                .allowBinary(false)
                .allowLeadingZeros(false)
                .allowPrefixLengthLeadingZeros(false);
        forms.getIPv6AddressParametersBuilder()
                .allowBinary(false)
                .allowUnlimitedLeadingZeros(false)
                .allowBase85(false)
                .allowZone(false)
                .allowPrefixLengthLeadingZeros(false);
        return forms.toParams();
    }
}
