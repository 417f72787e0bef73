package com.jitrace.app.goods.fileimport;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.job.Job;
import com.jitrace.app.organisation.job.JobHandler;
import com.jitrace.app.organisation.job.JobRequest;
import com.jitrace.app.organisation.job.JobResult;
import com.jitrace.app.organisation.job.JobRun;
import com.jitrace.app.organisation.job.Jobs;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Records a file of movements as a job. The file is one decision, so a cancelled job has recorded nothing. */
@ApplicationScoped
public class ImportingInBackground implements JobHandler {
    /** A person waits for a file of so many rows. */
    public static final int ROWS_AT_ONCE_MAX = 500;

    private static final String KIND = "movements";

    private final Databases databases;
    private final ImportingMovements importing;
    private final Jobs jobs;
    private final CurrentUser user;

    @Inject
    ImportingInBackground(Databases databases, ImportingMovements importing, Jobs jobs, CurrentUser user) {
        this.databases = databases;
        this.importing = importing;
        this.jobs = jobs;
        this.user = user;
    }

    /** @param leaveOut whether rows with a fault are skipped; otherwise one fault lets the job fail */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
    public Job start(ImportingMovements.DryRun file, boolean leaveOut) {
        CanonicalJson parameters = CanonicalJson.EMPTY.with("import", file.id()).with("leaveOut", leaveOut ? 1 : 0);
        return databases.of(
                user.required().organisation(),
                session -> jobs.start(session, new JobRequest(KIND, String.valueOf(file.good()), parameters, 1)));
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public JobResult run(JobRun run) {
        String id = run.parameters().text("import");
        return importing.commit(run.who(), id, run.parameters().whole("leaveOut") == 1, run::passPointOfNoReturn)
                        instanceof ImportingMovements.NotTaken not
                ? new JobResult.NotDone(not.code(), "")
                : new JobResult.Finished(Optional.empty(), id);
    }
}
