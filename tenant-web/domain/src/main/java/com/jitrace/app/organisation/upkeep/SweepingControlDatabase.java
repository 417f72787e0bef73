package com.jitrace.app.organisation.upkeep;

import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.hibernate.Session;

/** Deletes the rows whose {@link ControlTerm} has ended. */
@ApplicationScoped
class SweepingControlDatabase {
    private static final Duration EACH = Duration.ofHours(1);
    private static final int ROWS_PER_TRANSACTION = 500;

    private final Databases databases;
    private final List<Term> terms;
    private final Clock clock;
    private final Session session;
    private volatile long dueAt;

    @Inject
    SweepingControlDatabase(Databases databases, @Any Instance<ControlTerm> terms, Clock clock, Session session) {
        this.databases = databases;
        this.terms = terms.stream().map(ControlTerm::term).toList();
        this.clock = clock;
        this.session = session;
    }

    /** Stays due while a table has more such rows than one transaction deletes. */
    void sweepIfDue() {
        long now = clock.millis();
        if (now < dueAt) {
            return;
        }
        dueAt = now + EACH.toMillis();
        if (sweep(now)) {
            dueAt = now;
        }
    }

    /** True when rows are left. */
    boolean sweep(long now) {
        boolean more = false;
        for (Term term : terms) {
            int deleted = databases.inControlTransaction(() -> term.deleteSome(session, now, ROWS_PER_TRANSACTION));
            more |= deleted == ROWS_PER_TRANSACTION;
        }
        return more;
    }
}
