package com.jitrace.app.exchange.webhook;

import com.jitrace.app.organisation.grantor.Grantor;
import com.jitrace.app.organisation.grantor.GrantorFactQueries;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;

/** What this package reads from the tables of others. */
@Dependent
class WebhookQueries {

    private final WebhookRepository webhookRepository;

    @Inject
    WebhookQueries(WebhookRepository webhookRepository) {
        this.webhookRepository = webhookRepository;
    }

    void restart(String webhookId, Grantor grantor) {
        webhookRepository.set(
                webhookId,
                "?, failures = 0, failing_since = 0, paused_until = 0",
                GrantorFactQueries.assignments(grantor));
    }
}
