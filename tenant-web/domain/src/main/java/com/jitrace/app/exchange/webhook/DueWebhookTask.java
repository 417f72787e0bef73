package com.jitrace.app.exchange.webhook;

import com.jitrace.app.organisation.background.HeartbeatWorker;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkRunner;
import com.jitrace.app.organisation.event.EventWatcher;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Knows which organisations have something to send. New events wake only those that have a webhook, so they cost all others nothing. */
@ApplicationScoped
class DueWebhookTask implements ScheduledTask, EventWatcher {

    /** After a start, or a change on another web node, the scheduled task's next look brings it up to date. */
    private final Set<OrganisationId> connected = ConcurrentHashMap.newKeySet();

    private final WorkRunner runner;
    private final WebhookRepository webhookRepository;
    private final HeartbeatWorker heartbeatWorker;

    @Inject
    DueWebhookTask(WorkRunner runner, WebhookRepository webhookRepository, HeartbeatWorker heartbeatWorker) {
        this.heartbeatWorker = heartbeatWorker;
        this.runner = runner;
        this.webhookRepository = webhookRepository;
    }

    @Override
    public void published(OrganisationId organisation) {
        if (connected.contains(organisation)) {
            runner.wake(WorkKind.WEBHOOKS, organisation);
        }
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {
        return look -> times(organisation).values().stream().reduce(NEVER, Math::min);
    }

    @Override
    public void run(OrganisationId organisation) {
        runner.wake(WorkKind.WEBHOOKS, organisation);
    }

    Map<String, Long> times(OrganisationId organisation) {
        Map<String, Long> times = webhookRepository.dueTimes(heartbeatWorker.silentNodes());
        if (times.isEmpty()) {
            connected.remove(organisation);
        } else {
            connected.add(organisation);
        }
        return times;
    }
}
