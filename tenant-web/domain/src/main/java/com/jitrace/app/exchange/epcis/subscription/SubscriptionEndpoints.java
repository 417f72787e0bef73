package com.jitrace.app.exchange.epcis.subscription;

import com.jitrace.app.exchange.webhook.NewWebhookMessage;
import com.jitrace.app.exchange.webhook.Webhook;
import com.jitrace.app.exchange.webhook.WebhookMessageQueue;
import com.jitrace.app.exchange.webhook.WebhookRepository;
import com.jitrace.app.organisation.grantor.AccessGrantor;
import com.jitrace.app.organisation.key.Keyring;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.outbound.OutboundGuard;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** The endpoints of subscriptions: they are webhooks whose messages also carry GS1's signature. All but the check work in the caller's transaction. */
@ApplicationScoped
class SubscriptionEndpoints {
    private static final String SECRET_KIND = "epcis-subscription";
    /** Further events wait in the store, where they take no room a second time. */
    private static final int PENDING_MESSAGES_MAX = 100;

    record Endpoint(String id, String secret, byte[] wrappedToken) {}

    private final OutboundGuard guard;
    private final WebhookMessageQueue webhookMessageQueue;
    private final Keyring keyring;
    private final EpcisSubscriptionRepository epcisSubscriptionRepository;
    private final WebhookRepository webhookRepository;

    @Inject
    SubscriptionEndpoints(
            OutboundGuard guard,
            WebhookMessageQueue webhookMessageQueue,
            Keyring keyring,
            EpcisSubscriptionRepository epcisSubscriptionRepository,
            WebhookRepository webhookRepository) {
        this.guard = guard;
        this.webhookMessageQueue = webhookMessageQueue;
        this.keyring = keyring;
        this.epcisSubscriptionRepository = epcisSubscriptionRepository;
        this.webhookRepository = webhookRepository;
    }

    void check(String url) {
        guard.refusal(url).ifPresent(reason -> {
            throw EpcisSubscriptionSchedule.wrong(
                    "dest: " + Texts.in(Language.ENGLISH).say(reason.textKey()));
        });
    }

    /** @param token for GS1's signature; "" takes the webhook's secret */
    Endpoint open(OrganisationId organisation, AccessGrantor grantor, String query, String url, String token) {
        WebhookMessageQueue.Opened opened = webhookMessageQueue.open(grantor, "EPCIS " + query, url);
        return new Endpoint(
                opened.id(),
                opened.secret(),
                keyring.wrapSecret(
                        organisation,
                        SECRET_KIND,
                        opened.id(),
                        (token.isEmpty() ? opened.secret() : token).getBytes(StandardCharsets.UTF_8)));
    }

    /** Whether the endpoint takes a message at present. A subscription whose webhook was deleted ends here. */
    boolean isReady(String id) {
        Optional<Webhook> webhook = webhookMessageQueue.find(id);
        if (webhook.isEmpty()) {
            close(id);
        }
        return webhook.filter(one -> one.state() == Webhook.State.ON).isPresent()
                && webhookMessageQueue.pending(id) < PENDING_MESSAGES_MAX;
    }

    /** False when the endpoint was switched off or deleted meanwhile. */
    boolean send(OrganisationId organisation, String id, String key, String document) {
        byte[] wrapped = epcisSubscriptionRepository.wrappedKey(id);
        byte[] body = document.getBytes(StandardCharsets.UTF_8);
        return webhookMessageQueue.add(
                id,
                new NewWebhookMessage(
                        "epcis.results",
                        key,
                        document,
                        Map.of(
                                "Content-Type",
                                "application/json",
                                "GS1-EPCIS-Version",
                                "2.0.0",
                                "GS1-Signature",
                                signature(keyring.unwrapSecret(organisation, SECRET_KIND, id, wrapped), body))));
    }

    boolean close(String id) {
        epcisSubscriptionRepository.delete(id);
        webhookRepository.delete(id);
        return true;
    }

    private static String signature(byte[] token, byte[] body) {
        try {
            Mac mac = Mac.getInstance("HmacSHA256");
            mac.init(new SecretKeySpec(token, "HmacSHA256"));
            return HexFormat.of().formatHex(mac.doFinal(body));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("every JDK has HMAC-SHA-256", e);
        }
    }
}
