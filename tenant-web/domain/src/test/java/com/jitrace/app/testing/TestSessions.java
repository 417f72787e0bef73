package com.jitrace.app.testing;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import java.util.function.Function;
import org.hibernate.Session;

/** Opens a database through {@link Databases} and hands over its session, for a test that runs SQL of its own. */
public final class TestSessions {
    private TestSessions() {}

    public static <T> T inTransaction(OrganisationId organisation, Function<Session, T> work) {
        return databases().inTransaction(organisation, () -> withSession(work));
    }

    public static <T> T readOnly(OrganisationId organisation, Function<Session, T> queries) {
        return databases().readOnly(organisation, () -> withSession(queries));
    }

    public static <T> T inControlTransaction(Function<Session, T> work) {
        return databases().inControlTransaction(() -> withSession(work));
    }

    public static <T> T readOnlyControl(Function<Session, T> queries) {
        return databases().readOnlyControl(() -> withSession(queries));
    }

    private static <T> T withSession(Function<Session, T> work) {
        return work.apply(databases().currentSession());
    }

    private static Databases databases() {
        return TestApplication.running().the(Databases.class);
    }
}
