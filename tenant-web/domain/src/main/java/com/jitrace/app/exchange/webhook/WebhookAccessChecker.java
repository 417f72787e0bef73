package com.jitrace.app.exchange.webhook;

import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.grantor.GrantorQueries;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Collections;

/** Decides before each message whether a webhook may still get the organisation's data. */
@ApplicationScoped
class WebhookAccessChecker {
    private final AccountService accountService;
    private final GrantorQueries grantorQueries;

    @Inject
    WebhookAccessChecker(AccountService accountService, GrantorQueries grantorQueries) {
        this.accountService = accountService;
        this.grantorQueries = grantorQueries;
    }

    boolean hold(Webhook webhook) {
        return accountService
                        .standing(webhook.grantor().accountId())
                        .filter(state -> !Collections.disjoint(state.who().roles(), WebhookService.ROLES))
                        .isPresent()
                && grantorQueries.holdsWithValidKey(webhook.grantor());
    }
}
