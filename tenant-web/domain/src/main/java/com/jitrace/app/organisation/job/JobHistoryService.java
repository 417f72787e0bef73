package com.jitrace.app.organisation.job;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Pages through the jobs that are older than {@link JobService#newest}. */
@ApplicationScoped
@Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK, Role.AUDITOR})
public class JobHistoryService {
    private final JobService jobService;
    private final Databases databases;
    private final CurrentUser user;
    private final JobRepository jobRepository;

    @Inject
    JobHistoryService(JobService jobService, Databases databases, CurrentUser user, JobRepository jobRepository) {
        this.jobService = jobService;
        this.databases = databases;
        this.user = user;
        this.jobRepository = jobRepository;
    }

    /** The next {@link JobService#ROWS_MAX} jobs that are older than this one, newest first; empty if the organisation has no such job. */
    public Optional<List<Job>> page(String beforeId) {
        return jobService
                .find(beforeId)
                .map(last -> databases.inTransaction(
                        user.required().organisation(), () -> jobRepository.after(last.createdAt(), last.id())));
    }
}
