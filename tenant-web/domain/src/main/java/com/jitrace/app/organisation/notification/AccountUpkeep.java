package com.jitrace.app.organisation.notification;

import com.jitrace.app.organisation.account.ClosingOrganisations;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.background.BackgroundWork;
import com.jitrace.app.organisation.background.NextTurn;
import com.jitrace.app.organisation.background.Turn;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.credential.FailedSignInRepository;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.concurrent.atomic.AtomicLong;

/** Logs refused sign-ins, closes organisations that end, and forgets old wrong tries. */
@ApplicationScoped
class AccountUpkeep implements BackgroundWork {
    private static final int CLOSING_EACH_ROUNDS = 10;
    private static final int FORGETTING_EACH_ROUNDS = 1_200;

    private final SecurityLog log;
    private final ClosingOrganisations closing;
    private final FailedSignInRepository failedSignInRepository;
    private final AtomicLong rounds = new AtomicLong();

    @Inject
    AccountUpkeep(SecurityLog log, ClosingOrganisations closing, FailedSignInRepository failedSignInRepository) {
        this.log = log;
        this.closing = closing;
        this.failedSignInRepository = failedSignInRepository;
    }

    @Override
    public WorkKind kind() {
        return WorkKind.ACCOUNTS;
    }

    @Override
    public NextTurn takeTurn(Turn turn) {
        long round = rounds.getAndIncrement();
        log.writeRefusals();
        if (round % FORGETTING_EACH_ROUNDS == 0) {
            failedSignInRepository.forgetOld();
        }
        if (round % CLOSING_EACH_ROUNDS == 0) {
            closing.round();
        }
        return NextTurn.WHEN_WOKEN;
    }
}
