package com.jitrace.app.web.console.jobs;

import com.jitrace.app.goods.code.ItemByHiddenCodeJob;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.importing.ImportJob;
import com.jitrace.app.organisation.job.Job;
import com.jitrace.app.organisation.job.JobService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Lists the organisation's jobs with their progress, results and files. */
@Named
@RequestScoped
public class JobsPage {
    private final JobService jobService;
    private final CurrentUser user;
    private final ConsolePageContext consolePageContext;
    private @Nullable List<Row> rows;

    @Inject
    JobsPage(JobService jobService, CurrentUser user, ConsolePageContext consolePageContext) {
        this.jobService = jobService;
        this.user = user;
        this.consolePageContext = consolePageContext;
    }

    /**
     * One job.
     *
     * @param state waiting, running, done, failed or cancelled
     * @param advice why it failed and what to do, or ""
     * @param file name of the file for download, or ""
     * @param imported id of the file that it imports, or ""
     * @param item the item that it has found, or ""
     */
    public record Row(
            String id,
            String what,
            String who,
            long at,
            String state,
            String stateName,
            long done,
            long total,
            String advice,
            String file,
            String note,
            String imported,
            String item,
            boolean cancellable) {
        public boolean isOpen() {
            return state.equals("waiting") || state.equals("running");
        }

        public String address() {
            return "/api/v1/jobs/" + id + "/result";
        }

        public long percent() {
            return total == 0 ? 0 : done * 100 / total;
        }
    }

    public List<Row> all() {
        if (rows == null) {
            rows = jobService.newest().stream().map(this::row).toList();
        }
        return rows;
    }

    public @Nullable String cancel(String id) {
        JobService.Cancelling outcome = jobService.cancel(id);
        if (outcome instanceof JobService.Cancelled) {
            return consolePageContext.go("jobs", "jobs.is-cancelled");
        } else if (outcome instanceof JobService.Stopping) {
            return consolePageContext.go("jobs", "jobs.is-stopping");
        } else if (outcome instanceof JobService.Over) {
            return consolePageContext.refuse(consolePageContext.say("jobs.too-late"));
        }
        return consolePageContext.refuse(
                consolePageContext.say(outcome instanceof JobService.NotYours ? "jobs.not-yours" : "jobs.unknown"));
    }

    private Row row(Job job) {
        String state = job.state().name().toLowerCase(Locale.ROOT);
        boolean stopping = job.isCancelAsked() && !job.isOver();
        String file = job.result()
                .filter(result -> !result.secret() && job.isResultFor(user.required()))
                .map(Job.Result::name)
                .orElse("");
        return new Row(
                job.id(),
                consolePageContext.say("job.kind." + job.kind(), job.subject()),
                job.createdByName(),
                job.createdAt(),
                state,
                consolePageContext.say("job.state." + (stopping ? "stopping" : state)),
                job.done(),
                job.total(),
                job.reason().isEmpty() ? "" : consolePageContext.say(job.reason(), job.argument()),
                file,
                note(job),
                job.createdBy().equals(user.required().accountId())
                                || job.kind().equals("movements")
                        ? job.parameters().optionalText(ImportJob.FILE).orElse("")
                        : "",
                job.kind().equals(ItemByHiddenCodeJob.KIND) ? job.outcome() : "",
                !job.isOver() && !stopping && JobService.isCancellableBy(job, user.required()));
    }

    private String note(Job job) {
        return job.result()
                .map(result -> result.secret()
                        ? consolePageContext.say("jobs.secret")
                        : consolePageContext.say("jobs.kept-until", consolePageContext.minute(result.until())))
                .orElse("");
    }
}
