package com.jitrace.app.organisation.session;

import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Consumer;

/** Keeps sessions in the control database, which all web nodes share. */
@ApplicationScoped
public class StoredSessions implements KeptSessions {
    private final Databases databases;
    private final Clock clock;
    private final UserSessionRepository userSessionRepository;

    @Inject
    StoredSessions(Databases databases, Clock clock, UserSessionRepository userSessionRepository) {
        this.databases = databases;
        this.clock = clock;
        this.userSessionRepository = userSessionRepository;
    }

    @Override
    public void keep(String secretHash, Kept session) {
        databases.inControlTransaction(() -> {
            userSessionRepository.deleteUnseenSince(clock.millis() - ABSOLUTE_MAX.toMillis());
            userSessionRepository.insert(new KeptSession(secretHash, session));
            return true;
        });
    }

    @Override
    public Optional<Kept> find(String secretHash) {
        return databases.inControlTransaction(() -> userSessionRepository
                .findSession(secretHash)
                .filter(found -> found.seenAt() >= clock.millis() - IDLE_MAX.toMillis())
                .map(KeptSession::session));
    }

    @Override
    public boolean seen(String secretHash) {
        return change(secretHash, found -> found.seen(clock.millis()));
    }

    @Override
    public void end(String secretHash) {
        change(secretHash, userSessionRepository::delete);
    }

    /** False when there is no such session. */
    private boolean change(String secretHash, Consumer<KeptSession> change) {
        return databases.inControlTransaction(() -> {
            Optional<KeptSession> found = userSessionRepository.findSession(secretHash);
            found.ifPresent(change);
            return found.isPresent();
        });
    }
}
