package com.jitrace.app.exchange.webhook;

import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.outbound.OutboundRequest;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.time.Clock;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** Makes and opens the secrets with which messages are signed, in the caller's transaction. */
@ApplicationScoped
class WebhookSecretStore {
    /** How long a replaced secret signs beside the new one. */
    static final Duration OVERLAP = Duration.ofHours(24);

    private static final int SECRET_BYTES = 32;
    private static final int SIGNATURES_MAX = 5;
    private static final String KIND = "webhook secret";

    private final Databases databases;
    private final Keyring keyring;
    private final RandomGenerator random;
    private final Clock clock;
    private final WebhookRepository webhookRepository;

    @Inject
    WebhookSecretStore(
            Databases databases,
            Keyring keyring,
            RandomGenerator random,
            Clock clock,
            WebhookRepository webhookRepository) {
        this.databases = databases;
        this.keyring = keyring;
        this.random = random;
        this.clock = clock;
        this.webhookRepository = webhookRepository;
    }

    /** Returns the new secret as receivers' libraries take it. */
    String renew(String webhook) {
        byte[] secret = new byte[SECRET_BYTES];
        random.nextBytes(secret);
        webhookRepository.replaceSecret(
                webhook, keyring.wrapSecret(databases.workingFor(), KIND, webhook, secret), clock.millis());
        return "whsec_" + Base64.getEncoder().encodeToString(secret);
    }

    /** The request that sends the message now, with one signature for each valid secret (Standard Webhooks 1.0.0, "Signature scheme"). */
    OutboundRequest signed(Webhook webhook, WebhookMessageRepository.Outgoing message) {
        String timestamp = Long.toString(clock.instant().getEpochSecond());
        String content = message.id() + "." + timestamp + "." + message.body();
        Map<String, String> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        headers.put("Content-Type", "application/json");
        headers.putAll(message.headers());
        headers.put("webhook-id", message.id());
        headers.put("webhook-timestamp", timestamp);
        headers.put(
                "webhook-signature",
                valid(webhook.id()).stream()
                        .map(secret -> "v1," + hmac(secret, content))
                        .collect(Collectors.joining(" ")));
        return OutboundRequest.of(
                "POST", URI.create(webhook.url()), headers, message.body().getBytes(StandardCharsets.UTF_8));
    }

    private List<byte[]> valid(String webhook) {
        return webhookRepository.validSecrets(webhook, clock.millis() - OVERLAP.toMillis(), SIGNATURES_MAX).stream()
                .map(wrapped -> keyring.unwrapSecret(databases.workingFor(), KIND, webhook, wrapped))
                .toList();
    }

    /** HMAC-SHA256 in Base64. */
    static String hmac(byte[] secret, String content) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(secret, mac.getAlgorithm()));
            return Base64.getEncoder().encodeToString(mac.doFinal(content.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has HMAC-SHA256", e);
        }
    }
}
