package com.jitrace.app.web.security.address;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.net.InetAddress;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TrustedProxiesTest {
    private static final TrustedProxies PROXIES = TrustedProxies.read("127.0.0.1, 10.1.0.0/16,2001:db8:1::/48");
    private static final String PROXY = "10.1.2.3";
    private static final String STRANGER = "203.0.113.66";

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "198.51.100.7|198.51.100.7",
                "1.1.1.1, 198.51.100.7|198.51.100.7",
                "1.1.1.1, 198.51.100.7, 10.1.9.9, 2001:db8:1::5|198.51.100.7",
                "10.1.0.7, 10.1.0.8|10.1.0.7",
                "198.51.100.7:4711|198.51.100.7",
                "2001:db8:2::7|2001:db8:2::7",
                "[2001:db8:2::7]|2001:db8:2::7",
                "[2001:db8:2::7]:4711|2001:db8:2::7",
                "::ffff:198.51.100.7|198.51.100.7",
            })
    void theClientIsTheLastAddressThatIsNoProxy(String header, String client) {
        assertThat(byForwardedFor(PROXY, header)).isEqualTo(address(client));
        assertThat(byForwardedFor("2001:db8:1:9::1", header)).isEqualTo(address(client));
        assertThat(byForwardedFor(STRANGER, header)).isEqualTo(address(STRANGER));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "for=198.51.100.7|198.51.100.7",
                "For=1.1.1.1, FOR=198.51.100.7;proto=https;by=10.1.2.3|198.51.100.7",
                "for=\"198.51.100.7:4711\"; host=trace.example|198.51.100.7",
                "proto=https;for=\"[2001:db8:2::7]:_port\"|2001:db8:2::7",
                "for=198.51.100.7, for=\"[2001:db8:1::7]\"|198.51.100.7",
            })
    void theStandardHeaderIsReadLikeTheUsualOne(String header, String client) {
        assertThat(byForwarded(PROXY, header)).isEqualTo(address(client));
        assertThat(byForwarded(STRANGER, header)).isEqualTo(address(STRANGER));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "unknown",
                "_hidden",
                "localhost",
                "trace.example",
                "",
                "198.51.100",
                "198.51.100.256",
                "198.51.100.07",
                "3325256711",
                "0x7f.1",
                "198.51.100.7:",
                "198.51.100.7:999999",
                "198.51.100.7 1.1.1.1",
                "[198.51.100.7",
                "[::1",
                "::1]",
                "[]",
                ":",
                ":::",
                "1::2::3",
                "1:2:3:4:5:6:7:8:9",
                "fe80::1%eth0",
                "\"198.51.100.7\"",
                "\u0661.1.1.1"
            })
    void afterAnUnreadableEntryTheClientCountsAsTheProxyThatWroteIt(String entry) {
        assertThat(byForwardedFor(PROXY, "1.1.1.1," + entry)).isEqualTo(address(PROXY));
        assertThat(byForwardedFor(PROXY, "1.1.1.1," + entry + ", 10.1.0.9")).isEqualTo(address("10.1.0.9"));
        assertThat(byForwarded(PROXY, "for=1.1.1.1, for=\\" + entry)).isEqualTo(address(PROXY));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "for=1.1.1.1, proto=https",
                "for=1.1.1.1, for=2.2.2.2;for=3.3.3.3",
                "for=1.1.1.1, for=\"2.2.2.2",
                "for=1.1.1.1, 2.2.2.2",
                "for=1.1.1.1;x=\", for=\"[2001:db8:2::7]\";y=\"",
                "for=1.1.1.1, for=2.2.2.2;host=\"a, for=3.3.3.3\"",
                "for=1.1.1.1,",
                "for=1.1.1.1;"
            })
    void aBrokenEntryOfTheStandardHeaderNamesNobody(String header) {
        assertThat(byForwarded(PROXY, header)).isEqualTo(address(PROXY));
    }

    @Test
    void anOpenQuoteOfTheClientDoesNotSwallowWhatTheProxyAdds() {
        assertThat(byForwarded(PROXY, "for=1.1.1.1;x=\", for=198.51.100.7")).isEqualTo(address("198.51.100.7"));
    }

    @Test
    void severalLinesAreOneList() {
        assertThat(PROXIES.client(address(PROXY), List.of(), List.of("1.1.1.1", "198.51.100.7", "10.1.0.9, 10.1.0.8")))
                .isEqualTo(address("198.51.100.7"));
        assertThat(PROXIES.client(address(PROXY), List.of(" "), List.of("198.51.100.7", "")))
                .isEqualTo(address("198.51.100.7"));
    }

    @Test
    void whereBothHeadersNameDifferentClientsNeitherCounts() {
        assertThat(PROXIES.client(address(PROXY), List.of("for=1.1.1.1"), List.of("198.51.100.7")))
                .isEqualTo(address(PROXY));
        assertThat(PROXIES.client(address(PROXY), List.of("for=198.51.100.7"), List.of("1.1.1.1, 198.51.100.7")))
                .isEqualTo(address("198.51.100.7"));
    }

    @Test
    void absurdLengthsAreReadToo() {
        assertThat(byForwardedFor(PROXY, "1.1.1.1,".repeat(100_000) + "198.51.100.7"))
                .isEqualTo(address("198.51.100.7"));
        for (String one : List.of("1", ":", "[", "a:", "=", "\"", ";", " ")) {
            String absurd = one.repeat(200_000);
            assertThat(byForwardedFor(PROXY, "1.1.1.1," + absurd)).isEqualTo(address(PROXY));
            assertThat(byForwarded(PROXY, "for=1.1.1.1,for=" + absurd)).isEqualTo(address(PROXY));
            assertThat(byForwarded(PROXY, "for=1.1.1.1,for=\"" + absurd)).isEqualTo(address(PROXY));
        }
    }

    @Test
    void withoutTrustedProxiesNoHeaderCounts() {
        assertThat(TrustedProxies.NONE.client(
                        address("127.0.0.1"), List.of("for=198.51.100.7"), List.of("198.51.100.7")))
                .isEqualTo(address("127.0.0.1"));
    }

    @ParameterizedTest
    @CsvSource({
        "10.1.2.0/23,10.1.3.255,10.1.4.0",
        "10.1.2.3,10.1.2.3,10.1.2.2",
        "128.0.0.0/1,255.0.0.1,127.255.255.255",
        "2001:db8::/33,2001:db8:7fff::1,2001:db8:8000::1",
        "::1/128,::1,::2",
        "10.1.2.3/8,10.200.0.1,11.1.2.3",
        "::ffff:10.1.2.3,10.1.2.3,10.1.2.4",
        "10.1.2.3,::ffff:10.1.2.3,::10.1.2.3",
    })
    void aNetworkEndsAtItsLastAddress(String network, String inside, String outside) {
        TrustedProxies one = TrustedProxies.read(network);
        assertThat(one.client(address(inside), List.of(), List.of("192.0.2.1"))).isEqualTo(address("192.0.2.1"));
        assertThat(one.client(address(outside), List.of(), List.of("192.0.2.1")))
                .isEqualTo(address(outside));
    }

    /** The launcher checks the setting too; see LauncherSettingsTest. */
    @ParameterizedTest
    @ValueSource(
            strings = {
                "proxy.example",
                "localhost",
                "127.0.0.1,",
                "127.0.0.1 10.0.0.1",
                "127.1",
                "10.0.0.0/33",
                "0.0.0.0/0",
                "10.0.0.0/08",
                "10.0.0.0/",
                "::1/129",
                "00001::1",
                "010.0.0.1",
                "10.0.0.1-9",
                "10.0.0.0/255.0.0.0",
                "[::1]",
                "fe80::1%eth0",
                "10.0.0.256",
                "*"
            })
    void aWrongSettingIsRefusedWithWhatToWrite(String wrong) {
        assertThatThrownBy(() -> TrustedProxies.read(wrong))
                .hasMessageContaining("JITRACE_PROXIES must be addresses or networks")
                .hasMessageContaining("127.0.0.1,10.1.2.0/24");
    }

    private static InetAddress byForwardedFor(String peer, String header) {
        return PROXIES.client(address(peer), List.of(), List.of(header));
    }

    private static InetAddress byForwarded(String peer, String header) {
        return PROXIES.client(address(peer), List.of(header), List.of());
    }

    private static InetAddress address(String text) {
        return IpNetwork.address(text).orElseThrow();
    }
}
