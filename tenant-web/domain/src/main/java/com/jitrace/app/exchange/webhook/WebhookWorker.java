package com.jitrace.app.exchange.webhook;

import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.background.BackgroundWork;
import com.jitrace.app.organisation.background.NextWorkTurn;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkTurn;
import com.jitrace.app.organisation.event.EventLog;
import com.jitrace.app.organisation.event.StoredEvent;
import com.jitrace.app.organisation.grantor.AccessGrantorValidityQueries;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/**
 * Takes one step for a webhook: sends a message, or else makes messages of new events. So while a receiver is down, its backlog stays in the event log
 * and is not copied.
 */
@ApplicationScoped
class WebhookWorker implements BackgroundWork {
    private static final int EVENTS_PER_STEP_MAX = 200;

    private final Set<String> running = ConcurrentHashMap.newKeySet();
    private final Databases databases;
    private final EventLog eventLog;
    private final WebhookMessageSender webhookMessageSender;
    private final Clock clock;
    private final DueWebhookTask dueWebhookTask;
    private final RandomGenerator random;
    private final WebhookMessageRepository webhookMessageRepository;
    private final WebhookRepository webhookRepository;
    private final AccountService accountService;
    private final AccessGrantorValidityQueries accessGrantorValidityQueries;

    @Inject
    WebhookWorker(
            Databases databases,
            EventLog eventLog,
            WebhookMessageSender webhookMessageSender,
            Clock clock,
            DueWebhookTask dueWebhookTask,
            RandomGenerator random,
            WebhookMessageRepository webhookMessageRepository,
            WebhookRepository webhookRepository,
            AccountService accountService,
            AccessGrantorValidityQueries accessGrantorValidityQueries) {
        this.databases = databases;
        this.eventLog = eventLog;
        this.webhookMessageSender = webhookMessageSender;
        this.clock = clock;
        this.dueWebhookTask = dueWebhookTask;
        this.random = random;
        this.webhookMessageRepository = webhookMessageRepository;
        this.webhookRepository = webhookRepository;
        this.accountService = accountService;
        this.accessGrantorValidityQueries = accessGrantorValidityQueries;
    }

    @Override
    public WorkKind kind() {
        return WorkKind.WEBHOOKS;
    }

    /** The webhook is chosen by chance, so that a long backlog of one does not hold up the others. */
    @Override
    public NextWorkTurn takeTurn(WorkTurn turn) {
        OrganisationId organisation = turn.organisation();
        List<String> ready =
                databases.readOnly(organisation, () -> dueWebhookTask.times(organisation)).entrySet().stream()
                        .filter(time -> time.getValue() <= clock.millis() && !running.contains(time.getKey()))
                        .map(Map.Entry::getKey)
                        .toList();
        if (ready.isEmpty()) {
            return NextWorkTurn.WHEN_WOKEN;
        }
        String id = ready.get(random.nextInt(ready.size()));
        if (running.add(id)) {
            try {
                step(organisation, id, () -> {
                    if (ready.size() > 1) {
                        dueWebhookTask.run(organisation);
                    }
                });
            } finally {
                running.remove(id);
            }
        }
        return NextWorkTurn.AT_ONCE;
    }

    /** @param beforeCall runs before the receiver is called, which may take long */
    private void step(OrganisationId organisation, String id, Runnable beforeCall) {
        databases
                .readOnly(organisation, () -> webhookRepository.find(id).map(WebhookEntity::snapshot))
                .ifPresent(webhook -> {
                    if (!mayGetData(webhook)) {
                        ifUnchanged(
                                organisation,
                                webhook,
                                locked -> webhookMessageSender.switchOff(locked, Webhook.State.ACCESS_ENDED));
                    } else if (!webhookMessageSender.sendNext(organisation, id, beforeCall)
                            && webhook.source() == Webhook.Source.EVENTS) {
                        collect(organisation, webhook);
                    }
                });
    }

    private void collect(OrganisationId organisation, Webhook webhook) {
        List<StoredEvent> events = eventLog.after(organisation, webhook.eventNumber(), Set.of(), EVENTS_PER_STEP_MAX);
        List<NewWebhookMessage> messages = events.stream()
                .filter(event -> webhook.wants(event.type()))
                .map(NewWebhookMessage::of)
                .toList();
        if (!events.isEmpty()) {
            ifUnchanged(organisation, webhook, locked -> {
                webhookMessageRepository.add(webhook.id(), messages, clock.millis());
                locked.advanceTo(events.getLast().number());
            });
        }
    }

    private void ifUnchanged(OrganisationId organisation, Webhook webhook, Consumer<WebhookEntity> change) {
        databases.inTransaction(organisation, () -> {
            webhookRepository
                    .lock(webhook.id())
                    .filter(locked -> locked.snapshot().equals(webhook))
                    .ifPresent(change);
            return true;
        });
    }

    /** Decides before each message whether the webhook may still get the organisation's data. */
    private boolean mayGetData(Webhook webhook) {
        return accountService
                        .standing(webhook.grantor().accountId())
                        .filter(state -> !Collections.disjoint(state.who().roles(), WebhookService.ROLES))
                        .isPresent()
                && accessGrantorValidityQueries.holdsWithValidKey(webhook.grantor());
    }
}
