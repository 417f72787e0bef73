package com.jitrace.app.exchange.webhook;

import com.jitrace.app.organisation.account.Accounts;
import com.jitrace.app.organisation.grantor.GrantorQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Collections;

/** Decides before each message whether a webhook may still get the organisation's data. */
@ApplicationScoped
class WebhookRights {
    private final Accounts accounts;
    private final GrantorQueries grantorQueries;

    @Inject
    WebhookRights(Accounts accounts, GrantorQueries grantorQueries) {
        this.accounts = accounts;
        this.grantorQueries = grantorQueries;
    }

    boolean hold(Webhook webhook) {
        return accounts.standing(webhook.grantor().accountId())
                        .filter(state -> !Collections.disjoint(state.who().roles(), ManagingWebhooks.ROLES))
                        .isPresent()
                && grantorQueries.holdsWithValidKey(webhook.grantor());
    }
}
