package com.jitrace.app.insight.industry;

import com.jitrace.app.extension.PackCaller;
import com.jitrace.app.goods.context.PackContextPurpose;
import com.jitrace.app.goods.context.PackItemContextFactory;
import com.jitrace.app.goods.context.SimilarItemGroup;
import com.jitrace.app.organisation.job.JobHandler;
import com.jitrace.app.organisation.job.JobResult;
import com.jitrace.app.organisation.job.JobRun;
import com.jitrace.app.organisation.job.PrivateResultFile;
import com.jitrace.app.organisation.site.SiteFinder;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.sync.readmodel.ItemEventRepository;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.app.table.CsvLineWriter;
import com.jitrace.app.text.Language;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.spi.Report;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Duration;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The job that writes a pack's report as CSV. It fails as a whole when the pack fails, because an authority would take half a report for a whole one. */
@ApplicationScoped
class PackReportJob implements JobHandler {
    private static final int STEPS_PER_QUERY_MAX = 500;
    private static final long CHARACTERS_MAX = 64_000_000;
    /** A step's own time is at most so far from that of its block (docs/spec/entries.md). */
    private static final Duration BLOCK_WITHIN = Duration.ofDays(3);
    /** Excel takes a file without it for one in the system's code page. */
    private static final String BYTE_ORDER_MARK = "\ufeff";

    private final Databases databases;
    private final OrganisationDirectory organisationDirectory;
    private final PackItemContextFactory packItemContextFactory;
    private final PackCaller packCaller;
    private final Clock clock;
    private final ItemEventRepository itemEventRepository;
    private final SiteFinder siteFinder;

    @Inject
    PackReportJob(
            Databases databases,
            OrganisationDirectory organisationDirectory,
            PackItemContextFactory packItemContextFactory,
            PackCaller packCaller,
            Clock clock,
            ItemEventRepository itemEventRepository,
            SiteFinder siteFinder) {
        this.databases = databases;
        this.organisationDirectory = organisationDirectory;
        this.packItemContextFactory = packItemContextFactory;
        this.packCaller = packCaller;
        this.clock = clock;
        this.itemEventRepository = itemEventRepository;
        this.siteFinder = siteFinder;
    }

    @Override
    public String kind() {
        return PackReportService.KIND;
    }

    @Override
    public JobResult run(JobRun run) throws IOException {
        CanonicalJson parameters = run.parameters();
        String name = parameters.text("report");
        Optional<IndustryPackReport> report =
                IndustryPackReport.find(databases.readOnly(run.organisation(), packItemContextFactory::packs), name);
        if (report.isEmpty()) {
            return new JobResult.NotDone("packs.no-report", name);
        }
        PrivateResultFile result = new PrivateResultFile(run);
        ZoneId zone = siteFinder.zoneOf(run.organisation());
        Sheet sheet = new Sheet(run, report.get());
        try (Writer out = new OutputStreamWriter(result.open(), StandardCharsets.UTF_8)) {
            Optional<String> failure = sheet.write(
                    out, startOf(parameters.text("from"), 0, zone), startOf(parameters.text("to"), 1, zone));
            if (failure.isPresent()) {
                return new JobResult.NotDone(failure.get(), name);
            }
        }
        return new JobResult.Finished(
                Optional.of(result.written(
                                name + "_" + parameters.text("from") + "_" + parameters.text("to") + ".csv",
                                "text/csv",
                                sheet.rows)
                        .notSecret()),
                "");
    }

    private static long startOf(String day, int daysLater, ZoneId zone) {
        return LocalDate.parse(day)
                .plusDays(daysLater)
                .atStartOfDay(zone)
                .toInstant()
                .toEpochMilli();
    }

    private final class Sheet {
        private final JobRun run;
        private final IndustryPackReport report;
        private final Language language;
        private final PackContextPurpose query;
        private long rows;
        private long characters;

        Sheet(JobRun run, IndustryPackReport report) {
            this.run = run;
            this.report = report;
            this.language = Language.named(run.parameters().text("language")).orElseThrow();
            this.query = new PackContextPurpose(
                    PackContextPurpose.Purpose.REPORT,
                    organisationDirectory.brandParty(run.organisation()),
                    run.who().organisationName(),
                    clock.instant(),
                    "",
                    "");
        }

        /** Returns the key of a text when it cannot be finished. */
        Optional<String> write(Writer out, long from, long until) throws IOException {
            out.write(BYTE_ORDER_MARK
                    + CsvLineWriter.of(report.report().columnKeys().stream()
                            .map(key -> report.pack().text(key).in(language))
                            .toList()));
            ItemJourneyStep.Id start = read(events -> events.before(from - BLOCK_WITHIN.toMillis()));
            long end = read(events -> events.before(until + BLOCK_WITHIN.toMillis()))
                    .leafIndex();
            for (List<ItemJourneyStep> steps = next(start, end);
                    !steps.isEmpty();
                    steps = next(steps.getLast().id(), end)) {
                for (ItemJourneyStep step : steps) {
                    run.progress(step.leafIndex() - start.leafIndex(), end - start.leafIndex());
                    if (from <= step.happenedAt() && step.happenedAt() < until && !write(out, step)) {
                        return Optional.of("packs.report-failed");
                    }
                    if (characters > CHARACTERS_MAX) {
                        return Optional.of("packs.report-too-long");
                    }
                }
            }
            return Optional.empty();
        }

        /** False when the pack fails, or was switched off meanwhile. */
        private boolean write(Writer out, ItemJourneyStep step) throws IOException {
            for (SimilarItemGroup group :
                    databases.readOnly(run.organisation(), () -> packItemContextFactory.after(query, step))) {
                Optional<List<List<String>>> answer = group.packs().stream()
                        .filter(item -> item.pack().id().equals(report.pack().id()))
                        .findFirst()
                        .map(item -> packCaller.reportRows(
                                item,
                                report.report(),
                                new Report.Goods(group.name(), group.run().count()),
                                language.locale()))
                        .orElse(Optional.of(List.of()));
                if (answer.isEmpty()) {
                    return false;
                }
                for (List<String> row : answer.get()) {
                    String line = CsvLineWriter.withNumbers(row);
                    out.write(line);
                    rows++;
                    characters += line.length();
                }
            }
            return IndustryPackReport.find(
                            databases.readOnly(run.organisation(), packItemContextFactory::packs), report.name())
                    .isPresent();
        }

        private List<ItemJourneyStep> next(ItemJourneyStep.Id last, long end) {
            return read(events -> events.after(last, STEPS_PER_QUERY_MAX)).stream()
                    .filter(step -> step.leafIndex() < end)
                    .toList();
        }

        private <T> T read(Function<ItemEventRepository, T> rowsOf) {
            return databases.readOnly(run.organisation(), () -> rowsOf.apply(itemEventRepository));
        }
    }
}
