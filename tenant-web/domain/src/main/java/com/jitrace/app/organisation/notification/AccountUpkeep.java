package com.jitrace.app.organisation.notification;

import com.jitrace.app.organisation.account.ClosingOrganisations;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.credential.FailedSignIns;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Logs refused sign-ins, closes organisations that end, and forgets old wrong tries. */
@ApplicationScoped
class AccountUpkeep {
    private static final Logger LOG = Logger.getLogger(AccountUpkeep.class.getName());
    private static final int CLOSING_EACH_ROUNDS = 10;
    private static final int FORGETTING_EACH_ROUNDS = 1_200;

    private final SecurityLog log;
    private final ClosingOrganisations closing;
    private final FailedSignIns failedSignIns;

    @Inject
    AccountUpkeep(SecurityLog log, ClosingOrganisations closing, FailedSignIns failedSignIns) {
        this.log = log;
        this.closing = closing;
        this.failedSignIns = failedSignIns;
    }

    /** Call it every few seconds, with rounds counted from 0. */
    void round(long round) {
        if (round % CLOSING_EACH_ROUNDS == 0) {
            attempt(closing::round);
        }
        if (round % FORGETTING_EACH_ROUNDS == 0) {
            attempt(failedSignIns::forgetOld);
        }
        log.writeRefusals();
    }

    private static void attempt(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "account maintenance failed; will retry", e);
        }
    }
}
