package com.jitrace.app.organisation.factor;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.jitrace.app.organisation.session.UserSessionRepository;
import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;

/** Says how far a session is trusted after its sign-in. */
@ApplicationScoped
public class SessionAssuranceService {
    public enum Level {
        /** It was ended, perhaps on another web node. */
        ENDED,
        /** The person has a second factor and has not shown it; the session can do nothing else. */
        MUST_SHOW,
        /** The organisation requires one and the person has none; the session can only add one. */
        MUST_ADD,
        /** It was shown, but too long ago for sensitive steps. */
        STALE,
        /** The identity provider decides, about factors too. */
        FEDERATED,
        FULL
    }

    private static final Duration KNOWN_FOR = Duration.ofSeconds(2);
    private static final int KNOWN_MAX = 10_000;

    private final Cache<String, Level> known = Caffeine.newBuilder()
            .expireAfterWrite(KNOWN_FOR)
            .maximumSize(KNOWN_MAX)
            .build();

    private final Databases databases;
    private final Clock clock;
    private final UserSessionRepository userSessionRepository;
    private final SecondFactorPolicyQueries secondFactorPolicyQueries;

    @Inject
    SessionAssuranceService(
            Databases databases,
            Clock clock,
            UserSessionRepository userSessionRepository,
            SecondFactorPolicyQueries secondFactorPolicyQueries) {
        this.databases = databases;
        this.clock = clock;
        this.userSessionRepository = userSessionRepository;
        this.secondFactorPolicyQueries = secondFactorPolicyQueries;
    }

    /** At most two seconds old. */
    public Level of(String sessionHash) {
        return known.get(sessionHash, this::read);
    }

    Level read(String sessionHash) {
        return databases
                .inControlTransaction(() -> secondFactorPolicyQueries.standingOf(sessionHash))
                .map(standing -> standing.federated()
                        ? Level.FEDERATED
                        : level(standing.hasFactor(), standing.requiresFactor(), standing.confirmedAt()))
                .orElse(Level.ENDED);
    }

    private Level level(boolean hasFactor, boolean required, long confirmedAt) {
        if (!hasFactor) {
            return required ? Level.MUST_ADD : Level.FULL;
        }
        if (confirmedAt == 0) {
            return Level.MUST_SHOW;
        }
        return clock.millis() - confirmedAt > UserSessionRepository.RECENT.toMillis() ? Level.STALE : Level.FULL;
    }

    /** Whether the password or a second factor was given lately in this session. */
    public boolean isRecent(String sessionHash) {
        return databases.inControlTransaction(() -> userSessionRepository.isRecent(sessionHash, clock.millis()));
    }

    /** A second factor was shown in this session just now. */
    public void confirm(String sessionHash) {
        databases.inControlTransaction(() -> {
            userSessionRepository.confirm(sessionHash, clock.millis());
            return true;
        });
        known.invalidate(sessionHash);
    }
}
