package com.jitrace.app.organisation.session;

import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Optional;
import java.util.function.BiConsumer;
import org.hibernate.Session;

/** Keeps sessions in the control database, which all web nodes share. */
@ApplicationScoped
public class StoredSessions implements KeptSessions {
    private final Databases databases;
    private final Clock clock;

    @Inject
    StoredSessions(Databases databases, Clock clock) {
        this.databases = databases;
        this.clock = clock;
    }

    @Override
    public void keep(String secretHash, Kept session) {
        databases.control(database -> {
            database.createMutationQuery("delete from KeptSession s where s.seenAt < :oldest")
                    .setParameter("oldest", clock.millis() - ABSOLUTE_MAX.toMillis())
                    .executeUpdate();
            database.persist(new KeptSession(secretHash, session));
            return true;
        });
    }

    @Override
    public Optional<Kept> find(String secretHash) {
        return databases.control(database -> Optional.ofNullable(database.find(KeptSession.class, secretHash))
                .filter(found -> found.seenAt() >= clock.millis() - IDLE_MAX.toMillis())
                .map(KeptSession::session));
    }

    @Override
    public boolean seen(String secretHash) {
        return change(secretHash, (database, found) -> found.seen(clock.millis()));
    }

    @Override
    public void end(String secretHash) {
        change(secretHash, Session::remove);
    }

    /** False when there is no such session. */
    private boolean change(String secretHash, BiConsumer<Session, KeptSession> change) {
        return databases.control(database -> {
            Optional<KeptSession> found = Optional.ofNullable(database.find(KeptSession.class, secretHash));
            found.ifPresent(one -> change.accept(database, one));
            return found.isPresent();
        });
    }
}
