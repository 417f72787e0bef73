package com.jitrace.app.outbound;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.jitrace.app.testing.TestReceiver;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.apache.hc.core5.ssl.SSLContexts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every name stands for the test's own receiver. */
class OutboundGuardTest {
    private final TestReceiver receiver = new TestReceiver();
    private final AtomicInteger lookUps = new AtomicInteger();
    private final OutboundGuard guard = guard(OutboundPolicy.read("", true));
    private final OutboundRequest request = OutboundRequest.of(
            "POST",
            URI.create(receiver.url().replace("127.0.0.1", "erp.test")),
            Map.of(),
            "葡萄酒".getBytes(StandardCharsets.UTF_8));

    @AfterEach
    void close() {
        receiver.close();
    }

    @ParameterizedTest
    @ValueSource(ints = {200, 307, 429, 503})
    void aCallIsOneLookUpAndOneRequestWhateverTheAnswer(int status) throws IOException {
        receiver.answer(status, Map.of("Location", receiver.url(), "Retry-After", "1"));
        assertThat(guard.send(request).status()).isEqualTo(status);
        assertThat(receiver.take()).extracting(TestReceiver.Call::body).containsExactly("葡萄酒");
        assertThat(lookUps).hasValue(1);
    }

    @Test
    void aPrivateServerIsCalledOnlyIfItIsListed() throws IOException {
        OutboundGuard strict = guard(OutboundPolicy.PUBLIC_ONLY);
        assertThatThrownBy(() -> strict.send(request)).hasMessage("NOT_PUBLIC");
        assertThatThrownBy(() ->
                        strict.checkedAddress("erp.test", request.address().getPort()))
                .hasMessage("NOT_PUBLIC");
        assertThat(receiver.take()).isEmpty();
        assertThat(guard(OutboundPolicy.listing(request.address()))
                        .send(request)
                        .status())
                .isEqualTo(204);
    }

    @Test
    void anEndlessAnswerIsCutOff() throws IOException {
        answerWithoutEnd(4_096);
        OutboundRequest small = request.limited(Duration.ofMinutes(1), 100);
        assertThat(guard.sendForExcerpt(small).body()).hasSize(100);
        assertThatThrownBy(() -> guard.send(small)).hasMessage("TOO_LARGE");
    }

    @Test
    void anAnswerThatTricklesInEndsAtTheTimeout() {
        answerWithoutEnd(1);
        assertThatThrownBy(() -> guard.send(request.limited(Duration.ofMillis(500), 2_000)))
                .hasMessage("TIMEOUT");
    }

    private void answerWithoutEnd(int bytesAtOnce) {
        receiver.answerBy(exchange -> {
            exchange.sendResponseHeaders(200, 0);
            while (!Thread.currentThread().isInterrupted()) {
                exchange.getResponseBody().write(new byte[bytesAtOnce]);
                exchange.getResponseBody().flush();
                LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
            }
        });
    }

    private OutboundGuard guard(OutboundPolicy policy) {
        return new OutboundGuard(
                policy,
                host -> {
                    lookUps.incrementAndGet();
                    return List.of(InetAddress.getLoopbackAddress());
                },
                SSLContexts::createSystemDefault);
    }
}
