package com.jitrace.app.insight.export;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.job.JobRequest;
import com.jitrace.app.organisation.job.JobService;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;

/** Starts the export of a long list, and logs that of a short one. The use case behind each list decides who may read its rows. */
@ApplicationScoped
@Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK})
public class ListExportService {
    public static final String KIND = "lists.export";
    /** A person waits for so many rows; more are a job. */
    public static final int ROWS_AT_ONCE_MAX = 2_000;

    public static final int ROWS_MAX = 200_000;

    private final UnitOfWork unitOfWork;
    private final JobService jobService;
    private final SecurityLog securityLog;

    @Inject
    ListExportService(UnitOfWork unitOfWork, JobService jobService, SecurityLog securityLog) {
        this.unitOfWork = unitOfWork;
        this.jobService = jobService;
        this.securityLog = securityLog;
    }

    /** Only the caller can download the file, because colleagues may have roles that do not see the list. */
    public void order(String fileName, CanonicalJson list, long rows) {
        unitOfWork.inTransaction(
                () -> jobService.start(new JobRequest(KIND, fileName, list, Math.max(1, rows)).personal()));
    }

    @Allowed({
        Role.OPERATOR,
        Role.BRAND_ADMIN,
        Role.BRAND_USER,
        Role.DISTRIBUTOR,
        Role.SUPPLIER,
        Role.CLERK,
        Role.AUDITOR,
        Role.SALESPERSON
    })
    public void log(String fileName) {
        securityLog.record(unitOfWork.user(), SecurityEvent.Kind.EXPORT, fileName);
    }
}
