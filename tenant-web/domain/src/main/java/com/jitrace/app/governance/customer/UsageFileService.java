package com.jitrace.app.governance.customer;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.job.Job;
import com.jitrace.app.organisation.job.JobRequest;
import com.jitrace.app.organisation.job.JobService;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.YearMonth;

/** Starts the job that writes a month's usage of all brands. */
@ApplicationScoped
@Allowed(Role.OPERATOR)
public class UsageFileService {
    private final UnitOfWork unitOfWork;
    private final JobService jobService;

    @Inject
    UsageFileService(UnitOfWork unitOfWork, JobService jobService) {
        this.unitOfWork = unitOfWork;
        this.jobService = jobService;
    }

    public Job order(YearMonth month) {
        return unitOfWork.inTransaction(() -> jobService.start(new JobRequest(
                UsageFileJob.KIND, month.toString(), CanonicalJson.EMPTY.with("month", month.toString()), 1)));
    }
}
