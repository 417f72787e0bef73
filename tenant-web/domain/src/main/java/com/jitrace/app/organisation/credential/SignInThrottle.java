package com.jitrace.app.organisation.credential;

import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;

/**
 * Slows guessing down. Failures are counted by name and subnet, so they slow down only their own subnet, and an unknown name is treated like a
 * known one.
 */
@ApplicationScoped
public class SignInThrottle {
    private static final int FREE_TRIES = 5;

    /** After so many wrong tries from all nets together, each net has one try and then the longest delay. */
    public static final int ALL_NETS_TRIES_MAX = 50;

    private static final long DELAY_SECONDS_MAX = 900;
    private static final Duration REMEMBERED = Duration.ofDays(1);

    private final Databases databases;
    private final Clock clock;
    private final FailedSignInRepository failedSignInRepository;

    @Inject
    SignInThrottle(Databases databases, Clock clock, FailedSignInRepository failedSignInRepository) {
        this.databases = databases;
        this.clock = clock;
        this.failedSignInRepository = failedSignInRepository;
    }

    /** Counts a try before it is judged, so that simultaneous ones all count. Returns 0, or the seconds to wait when no try is allowed now. */
    public long take(String name, String net) {
        String hash = SecretTokens.sha256(name);
        long now = clock.millis();
        return databases.inControlTransaction(() -> {
            FailedSignInRepository.Failures failures = failedSignInRepository.lock(hash, net, now);
            long wait = delaySeconds(failures.tries(), failedSignInRepository.countOfAllNets(hash))
                    - Math.max(0, now - failures.lastAt()) / 1000;
            if (wait <= 0) {
                failedSignInRepository.addTry(hash, net, now);
            }
            return Math.max(0, wait);
        });
    }

    private static long delaySeconds(int tries, long ofAllNets) {
        if (tries > 0 && ofAllNets >= ALL_NETS_TRIES_MAX) {
            return DELAY_SECONDS_MAX;
        }
        return tries < FREE_TRIES ? 0 : Math.min(DELAY_SECONDS_MAX, 2L << (tries - FREE_TRIES));
    }

    /** The try was right. */
    public void forgive(String name, String net) {
        databases.inControlTransaction(() -> {
            failedSignInRepository.delete(SecretTokens.sha256(name), net);
            return true;
        });
    }

    public void forgetOld() {
        databases.inControlTransaction(() -> {
            failedSignInRepository.deleteBefore(clock.millis() - REMEMBERED.toMillis());
            return true;
        });
    }
}
