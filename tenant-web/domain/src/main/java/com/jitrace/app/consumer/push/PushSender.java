package com.jitrace.app.consumer.push;

import com.jitrace.app.outbound.OutboundGuard;
import com.jitrace.app.outbound.OutboundRequest;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/** Hands messages to push services. Call it outside transactions. */
@ApplicationScoped
public class PushSender {
    private static final Duration KEPT_BY_SERVICE = Duration.ofDays(28);
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int ANSWER_BYTES_MAX = 4_096;

    private final OutboundGuard guard;
    private final PushIdentity identity;
    private final RandomGenerator random;

    @Inject
    PushSender(OutboundGuard guard, PushIdentity identity, RandomGenerator random) {
        this.guard = guard;
        this.identity = identity;
        this.random = random;
    }

    /** Whether a stranger may have messages sent there; it connects to nothing. */
    public boolean allows(PushAddress address) {
        return guard.withoutListedHosts().refusal(address.endpoint().toString()).isEmpty();
    }

    /** Returns within a minute, with the outcomes in the order of the messages. */
    public List<PushResult> send(List<PushMessage> messages) {
        return new PushBatchSender(guard, messages.stream().map(this::request).toList()).run();
    }

    private OutboundRequest request(PushMessage message) {
        Map<String, String> headers = Map.of(
                "Authorization",
                identity.authorization(message.to().origin()),
                "Content-Encoding",
                "aes128gcm",
                "Content-Type",
                "application/octet-stream",
                "TTL",
                Long.toString(KEPT_BY_SERVICE.toSeconds()),
                "Urgency",
                message.urgent() ? "high" : "normal");
        byte[] body = PushEncryption.encrypt(message.to(), message.content().getBytes(StandardCharsets.UTF_8), random);
        return OutboundRequest.of("POST", message.to().endpoint(), headers, body)
                .limited(TIMEOUT, ANSWER_BYTES_MAX);
    }
}
