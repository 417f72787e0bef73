package com.jitrace.app.organisation.notification;

import com.jitrace.app.organisation.account.OrganisationCloser;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.background.BackgroundWork;
import com.jitrace.app.organisation.background.NextWorkTurn;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkTurn;
import com.jitrace.app.organisation.credential.SignInThrottle;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.concurrent.atomic.AtomicLong;

/** Logs refused sign-ins, closes organisations that end, and forgets old wrong tries. */
@ApplicationScoped
class AccountUpkeepWorker implements BackgroundWork {
    private static final int CLOSING_EACH_ROUNDS = 10;
    private static final int FORGETTING_EACH_ROUNDS = 1_200;

    private final SecurityLog log;
    private final OrganisationCloser organisationCloser;
    private final SignInThrottle signInThrottle;
    private final AtomicLong rounds = new AtomicLong();

    @Inject
    AccountUpkeepWorker(SecurityLog log, OrganisationCloser organisationCloser, SignInThrottle signInThrottle) {
        this.log = log;
        this.organisationCloser = organisationCloser;
        this.signInThrottle = signInThrottle;
    }

    @Override
    public WorkKind kind() {
        return WorkKind.ACCOUNTS;
    }

    @Override
    public NextWorkTurn takeTurn(WorkTurn turn) {
        long round = rounds.getAndIncrement();
        log.writeRefusals();
        if (round % FORGETTING_EACH_ROUNDS == 0) {
            signInThrottle.forgetOld();
        }
        if (round % CLOSING_EACH_ROUNDS == 0) {
            organisationCloser.round();
        }
        return NextWorkTurn.WHEN_WOKEN;
    }
}
