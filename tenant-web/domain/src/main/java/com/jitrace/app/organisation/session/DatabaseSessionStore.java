package com.jitrace.app.organisation.session;

import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Optional;
import java.util.function.Consumer;

/** Keeps sessions in the control database, which all web nodes share. */
@ApplicationScoped
public class DatabaseSessionStore implements UserSessionStore {
    private final Databases databases;
    private final Clock clock;
    private final UserSessionRepository userSessionRepository;

    @Inject
    DatabaseSessionStore(Databases databases, Clock clock, UserSessionRepository userSessionRepository) {
        this.databases = databases;
        this.clock = clock;
        this.userSessionRepository = userSessionRepository;
    }

    @Override
    public void keep(String secretHash, Kept session) {
        databases.inControlTransaction(() -> {
            userSessionRepository.deleteUnseenSince(clock.millis() - ABSOLUTE_MAX.toMillis());
            userSessionRepository.insert(new UserSession(secretHash, session));
            return true;
        });
    }

    @Override
    public Optional<Kept> find(String secretHash) {
        return databases.inControlTransaction(() -> userSessionRepository
                .findSession(secretHash)
                .filter(found -> found.seenAt() >= clock.millis() - IDLE_MAX.toMillis())
                .map(UserSession::session));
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
    private boolean change(String secretHash, Consumer<UserSession> change) {
        return databases.inControlTransaction(() -> {
            Optional<UserSession> found = userSessionRepository.findSession(secretHash);
            found.ifPresent(change);
            return found.isPresent();
        });
    }
}
