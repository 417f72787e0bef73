package com.jitrace.app.exchange.webhook;

import com.jitrace.app.organisation.schema.DatabaseTable;
import com.jitrace.app.organisation.schema.TableOwner;
import jakarta.enterprise.context.Dependent;
import java.time.Duration;
import java.util.List;

/** Declares the tables that this package owns. */
@Dependent
class WebhookTables implements TableOwner {
    private static final Duration WEBHOOK_MESSAGE_KEPT = Duration.ofDays(30);

    /** Only a webhook that is off leaves messages pending for so long; the events behind them are kept as long. */
    private static final Duration PENDING_KEPT = Duration.ofDays(90);

    @Override
    public List<DatabaseTable> tables() {
        return List.of(
                DatabaseTable.ofOrganisation("webhook"),
                DatabaseTable.ofOrganisation("webhook_attempt").deletedAfter(WEBHOOK_MESSAGE_KEPT, "tried_at"),
                DatabaseTable.ofOrganisation("webhook_message")
                        .withKey("number")
                        .deletedAfter(WEBHOOK_MESSAGE_KEPT, "due_at", "state <> 'PENDING'")
                        .deletedAfter(PENDING_KEPT, "due_at"),
                DatabaseTable.ofOrganisation("webhook_secret")
                        .deletedAfter(WebhookSecretStore.OVERLAP, "replaced_at", "replaced_at > 0"));
    }
}
