package com.jitrace.app.organisation.job;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Pages through the jobs that are older than {@link Jobs#newest}. */
@ApplicationScoped
@Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK, Role.AUDITOR})
public class JobHistory {
    private final Jobs jobs;
    private final Databases databases;
    private final CurrentUser user;

    @Inject
    JobHistory(Jobs jobs, Databases databases, CurrentUser user) {
        this.jobs = jobs;
        this.databases = databases;
        this.user = user;
    }

    /** The next {@link Jobs#ROWS_MAX} jobs that are older than this one, newest first; empty if the organisation has no such job. */
    public Optional<List<Job>> page(String beforeId) {
        return jobs.find(beforeId)
                .map(last -> databases.of(
                        user.required().organisation(),
                        session -> session.createQuery(
                                        "from Job j where j.createdAt < :at or (j.createdAt = :at and j.id > :id) order by j.createdAt desc, j.id",
                                        Job.class)
                                .setParameter("at", last.createdAt())
                                .setParameter("id", last.id())
                                .setMaxResults(Jobs.ROWS_MAX)
                                .list()));
    }
}
