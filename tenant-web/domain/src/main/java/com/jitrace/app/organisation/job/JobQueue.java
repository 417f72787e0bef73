package com.jitrace.app.organisation.job;

import com.jitrace.app.organisation.background.OrganisationQueue;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** The organisations with waiting jobs. It is filled by every new job, and with those that a restart or another node left. */
@ApplicationScoped
public class JobQueue {
    /** Most jobs of one organisation that run at the same time. */
    static final int JOBS_OF_ONE_AT_ONCE_MAX = 2;

    private final OrganisationQueue turns = new OrganisationQueue(JOBS_OF_ONE_AT_ONCE_MAX);

    private final Databases databases;

    @Inject
    JobQueue(Databases databases) {
        this.databases = databases;
    }

    /** Number of organisations with waiting jobs. */
    public int waiting() {
        return turns.waiting();
    }

    /** Number of jobs that run in this process. */
    public int running() {
        return turns.running();
    }

    void afterCommit(OrganisationId organisation) {
        databases.afterCommit(() -> turns.add(organisation));
    }

    void add(OrganisationId organisation) {
        turns.add(organisation);
    }

    Optional<OrganisationId> take(long timeoutMillis) throws InterruptedException {
        return turns.take(timeoutMillis);
    }

    void over(OrganisationId organisation) {
        turns.over(organisation);
    }
}
