package com.jitrace.app.organisation.notification;

import com.jitrace.app.organisation.background.BackgroundWorker;
import com.jitrace.app.organisation.mail.SendingMail;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Sends mail and forgets old letters, on one thread until it is interrupted. {@link AccountUpkeep} shares the thread. */
@ApplicationScoped
public class MailLoop implements BackgroundWorker {
    private static final Logger LOG = Logger.getLogger(MailLoop.class.getName());
    private static final Duration ROUND_EACH = Duration.ofSeconds(3);

    private static final int FORGETTING_EACH_ROUNDS = 1_200;

    private final SendingMail sending;
    private final AccountUpkeep upkeep;

    @Inject
    MailLoop(SendingMail sending, AccountUpkeep upkeep) {
        this.sending = sending;
        this.upkeep = upkeep;
    }

    @Override
    public void start(Threads threads) {
        threads.start("mail", this::run);
    }

    private void run() {
        for (long round = 0; !Thread.currentThread().isInterrupted(); round++) {
            try {
                Thread.sleep(ROUND_EACH);
            } catch (InterruptedException e) {
                return;
            }
            if (round % FORGETTING_EACH_ROUNDS == 0) {
                attempt(sending::forgetOld);
            }
            upkeep.round(round);
            attempt(sending::round);
        }
    }

    private static void attempt(Runnable step) {
        try {
            step.run();
        } catch (RuntimeException e) {
            LOG.log(Level.WARNING, "processing the mail queue failed; will retry", e);
        }
    }
}
