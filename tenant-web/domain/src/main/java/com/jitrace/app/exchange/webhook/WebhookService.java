package com.jitrace.app.exchange.webhook;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.event.EventLog;
import com.jitrace.app.organisation.grantor.AccessGrantor;
import com.jitrace.app.outbound.OutboundGuard;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Lets an organisation's administrators add, change, switch and delete webhooks. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER})
public class WebhookService {
    public static final int WEBHOOKS_MAX = 10;
    public static final String UNKNOWN_TYPE = "webhook.type-unknown";

    static final Set<Role> ROLES = Set.of(Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER);

    public sealed interface Outcome {}

    /** @param secret it cannot be shown again; "" for a chat */
    public record Added(String id, String secret) implements Outcome {}

    /**
     * @param code the key of a text
     * @param argument of that text, or ""
     */
    public record NotSaved(String field, String code, String argument) implements Outcome {
        public NotSaved(String field, String code) {
            this(field, code, "");
        }
    }

    private final WebhookUpdater webhookUpdater;
    private final WebhookMessageQueue webhookMessageQueue;
    private final OutboundGuard guard;
    private final EventLog eventLog;
    private final ChatCredentialStore chatCredentialStore;
    private final Clock clock;
    private final WebhookRepository webhookRepository;
    private final WebhookMessageRepository webhookMessageRepository;

    @Inject
    WebhookService(
            WebhookUpdater webhookUpdater,
            WebhookMessageQueue webhookMessageQueue,
            OutboundGuard guard,
            EventLog eventLog,
            ChatCredentialStore chatCredentialStore,
            Clock clock,
            WebhookRepository webhookRepository,
            WebhookMessageRepository webhookMessageRepository) {
        this.webhookUpdater = webhookUpdater;
        this.webhookMessageQueue = webhookMessageQueue;
        this.guard = guard;
        this.eventLog = eventLog;
        this.chatCredentialStore = chatCredentialStore;
        this.clock = clock;
        this.webhookRepository = webhookRepository;
        this.webhookMessageRepository = webhookMessageRepository;
    }

    /** It gets the events from now on. */
    public Outcome add(WebhookForm form) {
        SignedInUser admin = webhookUpdater.administrator();
        Optional<NotSaved> fault = fault(form);
        if (fault.isPresent()) {
            return fault.get();
        }
        long afterEvent = eventLog.lastNumber(admin.organisation());
        return webhookUpdater
                .add(admin, form, grantor -> webhookMessageQueue.open(grantor, Webhook.Source.EVENTS, form, afterEvent))
                .<Outcome>map(opened -> new Added(opened.id(), opened.secret()))
                .orElse(new NotSaved("", "webhook.too-many"));
    }

    /** It gets the notifications from now on. */
    public Outcome add(ChatWebhookForm form) {
        SignedInUser admin = webhookUpdater.administrator();
        Optional<NotSaved> fault = addressFault(form.url()).or(form::fault);
        if (fault.isPresent()) {
            return fault.get();
        }
        ChatCredentials access = new ChatCredentials(form.settings().format(), form.url(), form.signingSecret());
        WebhookForm shown = form.asWebhook(access);
        return webhookUpdater
                .<Outcome>add(admin, shown, grantor -> {
                    WebhookEntity chat = webhookMessageQueue.insert(grantor, Webhook.Source.NOTIFICATIONS, shown, 0);
                    chatCredentialStore.store(chat, form.settings(), access);
                    return new Added(chat.getId(), "");
                })
                .orElse(new NotSaved("", "webhook.too-many"));
    }

    /** The user takes the webhook over, and its pending messages are tried at once. */
    public Optional<NotSaved> change(String id, WebhookForm form) {
        SignedInUser admin = webhookUpdater.administrator();
        return formatFault(admin, id, Optional.empty())
                .or(() -> subscriptionFault(admin, id, form.url()))
                .or(() -> fault(form))
                .or(() -> replace(admin, id, webhook -> form));
    }

    /** The same for a chat. Pending messages keep their language. */
    public Optional<NotSaved> change(String id, ChatWebhookForm form) {
        SignedInUser admin = webhookUpdater.administrator();
        boolean keepsAddress = form.url().isEmpty()
                || webhookUpdater
                        .find(admin, id)
                        .filter(webhook -> webhook.url().equals(form.url()))
                        .isPresent();
        return formatFault(admin, id, Optional.of(form.settings().format()))
                .or(() -> keepsAddress ? Optional.empty() : addressFault(form.url()))
                .or(form::fault)
                .or(() -> replace(admin, id, webhook -> {
                    ChatCredentials stored = chatCredentialStore.open(webhook);
                    ChatCredentials access = new ChatCredentials(
                            stored.format(),
                            keepsAddress ? stored.address() : form.url(),
                            keepsAddress && form.signingSecret().isEmpty()
                                    ? stored.signingSecret()
                                    : form.signingSecret());
                    chatCredentialStore.store(webhook, form.settings(), access);
                    return form.asWebhook(access);
                }));
    }

    /** A format never changes, because the address and the pending messages belong to it. */
    private Optional<NotSaved> formatFault(SignedInUser admin, String id, Optional<ChatServiceKind> format) {
        return webhookUpdater
                .find(admin, id)
                .filter(webhook -> !webhook.chat().map(ChatSettings::format).equals(format))
                .map(webhook -> new NotSaved("format", "webhook.format-fixed"));
    }

    /** A subscription's messages can have codes, which only the API key that chose its address may read. */
    private Optional<NotSaved> subscriptionFault(SignedInUser admin, String id, String url) {
        return webhookUpdater
                .find(admin, id)
                .filter(webhook -> webhook.source() == Webhook.Source.SUBSCRIPTION
                        && !webhook.url().equals(url))
                .map(webhook -> new NotSaved("url", "webhook.address-fixed"));
    }

    /** @param change runs in the transaction */
    private Optional<NotSaved> replace(SignedInUser admin, String id, Function<WebhookEntity, WebhookForm> change) {
        AccessGrantor grantor = webhookUpdater.grantor(admin);
        boolean found = webhookUpdater
                .apply(admin, id, SecurityEvent.Kind.WEBHOOK_CHANGED, webhook -> {
                    webhook.change(change.apply(webhook));
                    return restart(grantor, webhook);
                })
                .isPresent();
        return found ? Optional.empty() : Optional.of(new NotSaved("", "webhook.unknown"));
    }

    private Optional<NotSaved> addressFault(String url) {
        return guard.refusal(url).map(reason -> new NotSaved("url", reason.textKey()));
    }

    private Optional<NotSaved> fault(WebhookForm form) {
        if (form.label().length() > WebhookForm.LABEL_CHARACTERS_MAX) {
            return Optional.of(new NotSaved("label", "webhook.label-length"));
        }
        return form.hasReadableTypes()
                ? form.unknownType()
                        .map(type -> new NotSaved("types", UNKNOWN_TYPE, type))
                        .or(() -> addressFault(form.url()))
                : Optional.of(new NotSaved("types", "webhook.types-form"));
    }

    /** The user takes the webhook over, and it goes on where it stopped. False when it does not exist. */
    public boolean switchOn(String id) {
        SignedInUser admin = webhookUpdater.administrator();
        AccessGrantor grantor = webhookUpdater.grantor(admin);
        return webhookUpdater
                .apply(admin, id, SecurityEvent.Kind.WEBHOOK_CHANGED, webhook -> {
                    webhook.switchOn();
                    return restart(grantor, webhook);
                })
                .isPresent();
    }

    private long restart(AccessGrantor grantor, WebhookEntity webhook) {
        webhook.restart(grantor);
        return webhookMessageRepository.requeuePending(webhook.getId(), clock.millis());
    }

    public boolean switchOff(String id) {
        return webhookUpdater
                .apply(webhookUpdater.administrator(), id, SecurityEvent.Kind.WEBHOOK_CHANGED, webhook -> {
                    webhook.switchOff(Webhook.State.OFF);
                    return true;
                })
                .isPresent();
    }

    /** The new secret; the old one signs beside it for a day. Empty for a chat, whose secret comes from its service. */
    public Optional<String> rotateSecret(String id) {
        SignedInUser admin = webhookUpdater.administrator();
        return webhookUpdater
                .find(admin, id)
                .filter(webhook -> webhook.chat().isEmpty())
                .flatMap(found -> webhookUpdater.apply(
                        admin,
                        id,
                        SecurityEvent.Kind.WEBHOOK_SECRET,
                        webhook -> webhookMessageQueue.renewSecret(webhook.getId())));
    }

    public boolean delete(String id) {
        return webhookUpdater
                .apply(webhookUpdater.administrator(), id, SecurityEvent.Kind.WEBHOOK_DELETED, webhook -> {
                    webhookRepository.delete(id);
                    return true;
                })
                .isPresent();
    }
}
