package com.jitrace.app.outbound;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.outbound.OutboundException.Reason;
import com.jitrace.app.testing.TestReceiver;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Addresses are only parsed and judged here; nothing is resolved or called. */
class OutboundPolicyTest {
    private static final String PUBLIC = "93.184.216.34";

    @ParameterizedTest
    @ValueSource(
            strings = {
                "0.0.0.0",
                "10.1.2.3",
                "100.64.0.1",
                "100.127.255.255",
                "127.0.0.1",
                "169.254.0.1",
                "169.254.255.255",
                "172.16.0.1",
                "172.31.255.255",
                "192.0.0.8",
                "192.0.2.1",
                "192.168.1.1",
                "198.19.0.1",
                "198.51.100.1",
                "203.0.113.1",
                "224.0.0.1",
                "255.255.255.255",
                "::",
                "::1",
                "::ffff:10.0.0.1",
                "64:ff9b::a00:1",
                "2001::1",
                "2001:db8::1",
                "2002:a00:1::",
                "fd00::1",
                "fe80::1",
                "ff02::1"
            })
    void oneReservedAddressRefusesAHost(String address) throws IOException {
        assertThat(refusal(OutboundPolicy.PUBLIC_ONLY, 443, true, PUBLIC, address))
                .contains(Reason.NOT_PUBLIC);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "11.0.0.0",
                "100.63.255.255",
                "100.128.0.0",
                "172.15.255.255",
                "172.32.0.0",
                "192.0.1.1",
                "198.20.0.0",
                "223.255.255.255",
                "2001:200::1",
                "2606:2800::1"
            })
    void aPublicAddressNeedsEncryption(String address) throws IOException {
        assertThat(refusal(OutboundPolicy.PUBLIC_ONLY, 443, true, address)).isEmpty();
        assertThat(refusal(OutboundPolicy.PUBLIC_ONLY, 80, false, address)).contains(Reason.NOT_ENCRYPTED);
    }

    @Test
    void operatorsAllowOnePortOfAHost() throws IOException {
        OutboundPolicy policy = OutboundPolicy.read("other.test:22, ERP.test:8080", false);
        assertThat(refusal(policy, 8080, false, "10.0.0.1")).isEmpty();
        assertThat(refusal(policy, 22, true, "10.0.0.1")).contains(Reason.NOT_PUBLIC);
    }

    @Test
    void aDemoAllowsThisMachineButNotItsNetwork() throws IOException {
        OutboundPolicy demo = OutboundPolicy.read("", true);
        assertThat(refusal(demo, 80, false, "127.0.0.1", "::1")).isEmpty();
        assertThat(refusal(demo, 80, false, "127.0.0.1", "10.0.0.1")).contains(Reason.NOT_PUBLIC);
        assertThat(refusal(demo, 80, false)).contains(Reason.UNKNOWN_HOST);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "erp.test/hook",
                "ftp://erp.test/",
                "https://me:secret@erp.test/",
                "https://erp.test:0/",
                "https://erp.test:70000/",
                "https://erp.test/a b",
                "https:///hook"
            })
    void onlyWholeWebAddressesAreTaken(String typed) {
        assertThat(TestReceiver.guard().refusal(typed)).contains(Reason.MALFORMED);
    }

    private static Optional<Reason> refusal(OutboundPolicy policy, int port, boolean encrypted, String... literals)
            throws IOException {
        List<InetAddress> addresses = new ArrayList<>();
        for (String literal : literals) {
            addresses.add(InetAddress.getByName(literal));
        }
        return policy.refusal("erp.test", port, encrypted, addresses);
    }
}
