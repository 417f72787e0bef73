package com.jitrace.app.exchange.epcis.capture;

import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.account.UserActionChannel;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Set;

/** Lets background work act in the name of the account that sent a document. */
@ApplicationScoped
class CaptureSenderImpersonation {
    private final AccountService accountService;
    private final CurrentUser user;

    @Inject
    CaptureSenderImpersonation(AccountService accountService, CurrentUser user) {
        this.accountService = accountService;
        this.user = user;
    }

    /** An account that was disabled meanwhile gets a role that moves no goods, so that its capture still ends. */
    void actAs(OrganisationId organisation, String account) {
        user.actAs(
                accountService
                        .byId(account)
                        .filter(who ->
                                accountService.having(organisation, who.roles()).contains(account))
                        .orElseGet(() -> new SignedInUser(account, organisation.value(), "", "", Set.of(Role.AUDITOR))),
                UserActionChannel.ACCEPTED_JOB);
    }
}
