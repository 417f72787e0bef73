package com.jitrace.app.exchange.webhook;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.event.EventLog;
import com.jitrace.app.organisation.grantor.Grantor;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.outbound.OutboundGuard;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Optional;
import java.util.Set;
import org.hibernate.Session;

/** Lets an organisation's administrators add, change, switch and delete webhooks. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER})
public class ManagingWebhooks {
    public static final int WEBHOOKS_MAX = 10;

    static final Set<Role> ROLES = Set.of(Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER);

    public sealed interface Outcome {}

    /** @param secret it cannot be shown again */
    public record Added(String id, String secret) implements Outcome {}

    /** @param code the key of a text */
    public record NotSaved(String field, String code) implements Outcome {}

    private final WebhookChanges changes;
    private final MessageQueue queue;
    private final OutboundGuard guard;
    private final EventLog events;
    private final Clock clock;

    @Inject
    ManagingWebhooks(WebhookChanges changes, MessageQueue queue, OutboundGuard guard, EventLog events, Clock clock) {
        this.changes = changes;
        this.queue = queue;
        this.guard = guard;
        this.events = events;
        this.clock = clock;
    }

    /** It gets the events from now on. */
    public Outcome add(WebhookForm form) {
        SignedIn admin = changes.administrator();
        Optional<NotSaved> fault = fault(form);
        if (fault.isPresent()) {
            return fault.get();
        }
        return changes.add(admin, form, events.lastNumber(admin.organisation()))
                .<Outcome>map(opened -> new Added(opened.id(), opened.secret()))
                .orElse(new NotSaved("", "webhook.too-many"));
    }

    /** The user takes the webhook over, and its pending messages are tried at once. */
    public Optional<NotSaved> change(String id, WebhookForm form) {
        SignedIn admin = changes.administrator();
        Optional<NotSaved> fault = fault(form);
        if (fault.isPresent()) {
            return fault;
        }
        Grantor grantor = changes.grantor(admin);
        boolean found = changes.apply(admin, id, SecurityEvent.Kind.WEBHOOK_CHANGED, (session, webhook) -> {
                    new WebhookRows(session)
                            .set(
                                    id,
                                    "label = ?, url = ?, types = ?",
                                    form.name(),
                                    form.url(),
                                    String.join("\n", form.types()));
                    return restart(session, grantor, webhook);
                })
                .isPresent();
        return found ? Optional.empty() : Optional.of(new NotSaved("", "webhook.unknown"));
    }

    private Optional<NotSaved> fault(WebhookForm form) {
        if (form.label().length() > WebhookForm.LABEL_CHARACTERS_MAX) {
            return Optional.of(new NotSaved("label", "webhook.label-length"));
        }
        return form.hasReadableTypes()
                ? guard.refusal(form.url()).map(reason -> new NotSaved("url", reason.textKey()))
                : Optional.of(new NotSaved("types", "webhook.types-form"));
    }

    /** The user takes the webhook over, and it goes on where it stopped. False when it does not exist. */
    public boolean switchOn(String id) {
        SignedIn admin = changes.administrator();
        Grantor grantor = changes.grantor(admin);
        return changes.apply(admin, id, SecurityEvent.Kind.WEBHOOK_CHANGED, (session, webhook) -> {
                    new WebhookRows(session).set(id, "state = 'ON'");
                    return restart(session, grantor, webhook);
                })
                .isPresent();
    }

    private long restart(Session session, Grantor grantor, Webhook webhook) {
        new WebhookRows(session)
                .set(webhook.id(), "?, failures = 0, failing_since = 0, paused_until = 0", grantor.assignments());
        return new MessageRows(session, webhook.id()).requeue(Sql.of("state = 'PENDING'"), clock.millis());
    }

    public boolean switchOff(String id) {
        return changes.apply(changes.administrator(), id, SecurityEvent.Kind.WEBHOOK_CHANGED, (session, webhook) -> {
                    new WebhookRows(session).set(id, "state = 'OFF'");
                    return true;
                })
                .isPresent();
    }

    /** The new secret; the old one signs beside it for a day. */
    public Optional<String> rotateSecret(String id) {
        return changes.apply(
                changes.administrator(),
                id,
                SecurityEvent.Kind.WEBHOOK_SECRET,
                (session, webhook) -> queue.renewSecret(session, webhook.id()));
    }

    public boolean delete(String id) {
        return changes.apply(changes.administrator(), id, SecurityEvent.Kind.WEBHOOK_DELETED, (session, webhook) -> {
                    queue.close(session, id);
                    return true;
                })
                .isPresent();
    }
}
