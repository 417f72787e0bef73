package com.jitrace.app.leaving;

import com.jitrace.app.goods.code.CodeBatchRepository;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.account.TeamService;
import com.jitrace.app.organisation.approval.ApprovalHandler;
import com.jitrace.app.organisation.approval.ApprovalRequest;
import com.jitrace.app.organisation.approval.ApprovalRequestContent;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.organisation.job.Job;
import com.jitrace.app.organisation.job.JobRequest;
import com.jitrace.app.organisation.job.JobService;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.sync.readmodel.IssuedCodeQueries;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.Set;

/** Exports all that an organisation has. A brand's export holds its codes, so a second administrator decides, as for any list of codes. */
@ApplicationScoped
public class DataExportService implements ApprovalHandler {
    static final String KIND = "organisation.export";

    public enum Asking {
        STARTED,
        NEEDS_APPROVAL,
        UNDER_WAY,
        SITE_TOO_LARGE
    }

    private final Databases databases;
    private final TeamService teamService;
    private final ApprovalService approvalService;
    private final JobService jobService;
    private final SecurityLog log;
    private final CodeBatchRepository codeBatchRepository;
    private final DataExportQueries dataExportQueries;
    private final IssuedCodeQueries issuedCodeQueries;

    @Inject
    DataExportService(
            Databases databases,
            TeamService teamService,
            ApprovalService approvalService,
            JobService jobService,
            SecurityLog log,
            CodeBatchRepository codeBatchRepository,
            DataExportQueries dataExportQueries,
            IssuedCodeQueries issuedCodeQueries) {
        this.issuedCodeQueries = issuedCodeQueries;
        this.databases = databases;
        this.teamService = teamService;
        this.approvalService = approvalService;
        this.jobService = jobService;
        this.log = log;
        this.codeBatchRepository = codeBatchRepository;
        this.dataExportQueries = dataExportQueries;
    }

    @Allowed({Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK})
    public Asking ask() {
        return ask(CanonicalJson.EMPTY);
    }

    /** The same with a static site that answers for the brand's codes. */
    @Allowed(Role.BRAND_ADMIN)
    public Asking askWithSite() {
        return databases.inTransaction(teamService.leader().organisation(), issuedCodeQueries::count)
                        > StaticSiteWriter.CODES_MAX
                ? Asking.SITE_TOO_LARGE
                : ask(CanonicalJson.EMPTY.with("site", 1));
    }

    private Asking ask(CanonicalJson options) {
        SignedInUser admin = teamService.leader();
        RequestOrigin.requireRecentFactor();
        if (isAsked() || newest().filter(job -> !job.isOver()).isPresent()) {
            return Asking.UNDER_WAY;
        }
        return databases.inTransaction(admin.organisation(), () -> {
            if (codeBatchRepository.isEmpty()) {
                start(admin, CanonicalJson.EMPTY.with("codes", 0));
                return Asking.STARTED;
            }
            approvalService.ask(new ApprovalRequestContent(KIND, admin.organisationName(), options));
            return Asking.NEEDS_APPROVAL;
        });
    }

    /** Whether a request waits for the second administrator. */
    public boolean isAsked() {
        return databases.inTransaction(teamService.leader().organisation(), dataExportQueries::isApprovalPending);
    }

    public Optional<Job> newest() {
        return databases
                .inTransaction(teamService.leader().organisation(), dataExportQueries::newestJob)
                .flatMap(jobService::find);
    }

    /** Whether the signed-in administrator may download this export. One with codes is for the two who requested and approved it. */
    public boolean mayFetch(Job export) {
        String outcome = "job:" + export.id();
        return approvalService.hasTakenPart(outcome)
                || !databases.inTransaction(
                        teamService.leader().organisation(), () -> dataExportQueries.isApproved(outcome));
    }

    /** The file of the newest export, while it is kept. Each download is logged. */
    public Optional<JobService.Readable> fetch() {
        SignedInUser admin = teamService.leader();
        RequestOrigin.requireRecentFactor();
        Optional<JobService.Readable> file =
                newest().filter(this::mayFetch).flatMap(job -> jobService.secret(KIND, job.id()));
        file.ifPresent(
                one -> log.record(admin, SecurityEvent.Kind.EXPORT, one.result().name()));
        return file;
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public Set<Role> deciders() {
        return Set.of(Role.BRAND_ADMIN);
    }

    @Override
    public Execution execute(SignedInUser decider, ApprovalRequest request) {
        return new Executed(
                "job:" + start(decider, request.content().with("codes", 1)).id());
    }

    /** @param options "codes" is 1 if two people decided; otherwise codes that are ordered meanwhile stay out */
    private Job start(SignedInUser who, CanonicalJson options) {
        return jobService.start(new JobRequest(KIND, who.organisationName(), options, 1));
    }
}
