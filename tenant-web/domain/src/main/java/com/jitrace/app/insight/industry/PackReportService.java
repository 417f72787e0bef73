package com.jitrace.app.insight.industry;

import com.jitrace.app.extension.EnabledPackCache;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.job.Job;
import com.jitrace.app.organisation.job.JobRequest;
import com.jitrace.app.organisation.job.JobService;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.text.Language;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.spi.ValueType;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.LocalDate;

/** Starts the job that writes a pack's report for the signed-in brand. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class PackReportService {
    static final String KIND = "packs.report";
    private static final ValueType DAY = new ValueType.Day(LocalDate.EPOCH, LocalDate.of(9999, 12, 31));

    public sealed interface Order {}

    public record Started(Job job) implements Order {}

    public record NotStarted(FieldFault fault) implements Order {}

    private final UnitOfWork unitOfWork;
    private final EnabledPackCache enabledPackCache;
    private final JobService jobService;

    @Inject
    PackReportService(UnitOfWork unitOfWork, EnabledPackCache enabledPackCache, JobService jobService) {
        this.unitOfWork = unitOfWork;
        this.enabledPackCache = enabledPackCache;
        this.jobService = jobService;
    }

    /** @param from the first day of UTC, like 2026-12-24; {@code to} is the last */
    public Order order(String report, String from, String to, Language language) {
        if (IndustryPackReport.find(enabledPackCache.of(unitOfWork.user().organisation()), report)
                .isEmpty()) {
            return new NotStarted(FieldFault.of("report", "packs.no-report", report));
        }
        if (!DAY.check("from", from).isEmpty() || !DAY.check("to", to).isEmpty() || from.compareTo(to) > 0) {
            return new NotStarted(FieldFault.of("from", "packs.period-bad"));
        }
        CanonicalJson parameters = CanonicalJson.EMPTY
                .with("report", report)
                .with("from", from)
                .with("to", to)
                .with("language", language.tag());
        return new Started(unitOfWork.inTransaction(
                () -> jobService.start(new JobRequest(KIND, report + ", " + from + " – " + to, parameters, 1))));
    }
}
