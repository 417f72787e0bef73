package com.jitrace.app.organisation.upkeep;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.enterprise.inject.Any;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import org.hibernate.Session;

/** Deletes the rows whose {@link Term} has ended. */
@ApplicationScoped
class SweepingChore implements Chore {
    /** So that an organisation is not woken for each row. */
    private static final Duration LATE_BY = Duration.ofHours(1);

    private static final int ROWS_PER_TRANSACTION = 500;

    /** Other organisations have their turn then. The rest follows at the next look. */
    private static final int TRANSACTIONS_MAX = 100;

    private final Databases databases;
    private final List<Term> terms;
    private final Clock clock;
    private final Session session;
    private final RetentionRepository retentionRepository;

    @Inject
    SweepingChore(
            Databases databases,
            @Any Instance<Term> terms,
            Clock clock,
            Session session,
            RetentionRepository retentionRepository) {
        this.databases = databases;
        this.terms = terms.stream().toList();
        this.clock = clock;
        this.session = session;
        this.retentionRepository = retentionRepository;
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {
        return look -> {
            long first = terms.stream()
                    .mapToLong(term -> term.firstEnd(retentionRepository))
                    .min()
                    .orElse(NEVER);
            return first == NEVER ? NEVER : first + LATE_BY.toMillis();
        };
    }

    @Override
    public void run(OrganisationId organisation) {
        for (Term term : terms) {
            int deleted = ROWS_PER_TRANSACTION;
            for (int done = 0; done < TRANSACTIONS_MAX && deleted == ROWS_PER_TRANSACTION; done++) {
                deleted = databases.inTransaction(
                        organisation, () -> term.deleteSome(session, clock.millis(), ROWS_PER_TRANSACTION));
            }
        }
    }
}
