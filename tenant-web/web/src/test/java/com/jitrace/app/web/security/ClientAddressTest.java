package com.jitrace.app.web.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.web.security.address.AnonymousRateLimits;
import com.jitrace.app.web.security.address.ClientAddress;
import com.jitrace.app.web.security.address.TrustedProxies;
import jakarta.servlet.ServletException;
import jakarta.servlet.http.HttpServletRequest;
import java.io.IOException;
import java.time.Clock;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ClientAddressTest {
    private static final String READER = "198.51.100.7";
    private static final String NEIGHBOUR = "203.0.113.9";

    @Test
    void theFilterTellsEverythingBehindItTheClientsAddress() throws Exception {
        assertThat(seenBehindTheFilter("127.0.0.1", Map.of("X-Forwarded-For", READER)))
                .isEqualTo(READER);
        assertThat(seenBehindTheFilter("127.0.0.1", Map.of("Forwarded", "for=" + READER)))
                .isEqualTo(READER);
        assertThat(seenBehindTheFilter(NEIGHBOUR, Map.of("X-Forwarded-For", READER, "Forwarded", "for=" + READER)))
                .isEqualTo(NEIGHBOUR);
        assertThat(seenBehindTheFilter("fe80:0:0:0:0:0:0:1%2", Map.of())).isEqualTo("fe80:0:0:0:0:0:0:1");
        assertThat(seenBehindTheFilter("", Map.of("X-Forwarded-For", READER))).isEqualTo("0.0.0.0");
    }

    @Test
    void twoReadersBehindAProxyHaveLimitsOfTheirOwn() throws Exception {
        AnonymousRateLimits limits = new AnonymousRateLimits(Clock.systemUTC());
        while (limits.report(seenBehindTheFilter("127.0.0.1", Map.of("X-Forwarded-For", READER))) == 0) {}
        assertThat(limits.report(seenBehindTheFilter("127.0.0.1", Map.of("X-Forwarded-For", NEIGHBOUR))))
                .isZero();
        assertThat(limits.report(
                        seenBehindTheFilter("127.0.0.1", Map.of("X-Forwarded-For", NEIGHBOUR + ", " + READER))))
                .as("an invented address before the reader's own")
                .isPositive();
    }

    @Test
    void aProxyOnThisMachineAsksForOthers() {
        assertThat(isThisMachine("127.0.0.1", Map.of())).isTrue();
        assertThat(isThisMachine("0:0:0:0:0:0:0:1", Map.of())).isTrue();
        assertThat(isThisMachine(READER, Map.of())).isFalse();
        assertThat(isThisMachine("127.0.0.1", Map.of("X-Forwarded-For", READER)))
                .isFalse();
        assertThat(isThisMachine("127.0.0.1", Map.of("X-Forwarded-For", "unknown")))
                .isFalse();
        assertThat(isThisMachine("127.0.0.1", Map.of("X-Forwarded-Proto", "https")))
                .isFalse();
    }

    @Test
    void aRequestThatPassedTheFilterByHasNoAddress() {
        assertThatThrownBy(() -> ClientAddress.of(FakeWeb.from("127.0.0.1", Map.of())))
                .isInstanceOf(IllegalStateException.class);
    }

    @Test
    void theWarningIsForTlsWithoutAProxy() {
        Map<String, String> tls = Map.of("JITRACE_BASE_URL", "https://id.example.com");
        Map<String, String> both = Map.of("JITRACE_BASE_URL", "https://id.example.com", "JITRACE_PROXIES", "::1");
        assertThat(WebSettings.from(name -> null, tls::get).lacksProxies()).isTrue();
        assertThat(WebSettings.from(name -> null, both::get).lacksProxies()).isFalse();
        assertThat(WebSettings.from(name -> null, name -> null).lacksProxies()).isFalse();
    }

    private static boolean isThisMachine(String peer, Map<String, String> headers) {
        HttpServletRequest request = FakeWeb.from(peer, headers);
        ClientAddress.find(request, TrustedProxies.NONE);
        return ClientAddress.isThisMachine(request);
    }

    private static String seenBehindTheFilter(String peer, Map<String, String> headers)
            throws IOException, ServletException {
        Map<String, String> settings = Map.of("JITRACE_PROXIES", "127.0.0.1");
        return FakeWeb.behindTheFilter(
                WebSettings.from(name -> null, settings::get), FakeWeb.from(peer, headers), ClientAddress::of);
    }
}
