package com.jitrace.app.exchange.webhook;

import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.grantor.AccessGrantorValidityQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Collections;

/** Decides before each message whether a webhook may still get the organisation's data. */
@ApplicationScoped
class WebhookAccessChecker {
    private final AccountService accountService;
    private final AccessGrantorValidityQueries accessGrantorValidityQueries;

    @Inject
    WebhookAccessChecker(AccountService accountService, AccessGrantorValidityQueries accessGrantorValidityQueries) {
        this.accountService = accountService;
        this.accessGrantorValidityQueries = accessGrantorValidityQueries;
    }

    boolean hold(Webhook webhook) {
        return accountService
                        .standing(webhook.grantor().accountId())
                        .filter(state -> !Collections.disjoint(state.who().roles(), WebhookService.ROLES))
                        .isPresent()
                && accessGrantorValidityQueries.holdsWithValidKey(webhook.grantor());
    }
}
