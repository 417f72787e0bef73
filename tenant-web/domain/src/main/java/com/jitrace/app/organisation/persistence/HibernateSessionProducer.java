package com.jitrace.app.organisation.persistence;

import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Produces;
import jakarta.enterprise.inject.Typed;
import org.hibernate.Session;
import org.hibernate.engine.spi.SessionLazyDelegator;

/** An injected session passes each call to the one that {@link Databases} has opened on the calling thread. */
@ApplicationScoped
class HibernateSessionProducer {
    @Produces
    @Typed(Session.class)
    static Session session(Databases databases) {
        return new SessionLazyDelegator(databases::currentSession);
    }
}
