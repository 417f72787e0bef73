package com.jitrace.app.organisation.job;

import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.account.UserActionChannel;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.context.control.RequestContextController;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.function.Consumer;

/** Lets a job work in the name of the person who started it. */
@ApplicationScoped
class JobOwnerContext {
    private final AccountService accountService;
    private final CurrentUser user;
    private final RequestContextController requests;

    @Inject
    JobOwnerContext(AccountService accountService, CurrentUser user, RequestContextController requests) {
        this.accountService = accountService;
        this.user = user;
        this.requests = requests;
    }

    /** Runs the work in a request context of the job's owner; false, without running it, when the organisation has no such account. */
    boolean runAsOwner(OrganisationId organisation, Job job, Consumer<SignedInUser> work) {
        boolean opened = requests.activate();
        try {
            Optional<SignedInUser> owner = accountService
                    .byId(job.createdBy())
                    .filter(who -> who.organisation().equals(organisation));
            owner.ifPresent(who -> {
                user.actAs(who, UserActionChannel.ACCEPTED_JOB);
                work.accept(who);
            });
            return owner.isPresent();
        } finally {
            if (opened) {
                requests.deactivate();
            }
        }
    }
}
