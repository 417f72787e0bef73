package com.jitrace.app.governance.customer;

import com.jitrace.app.organisation.job.JobHandler;
import com.jitrace.app.organisation.job.JobResult;
import com.jitrace.app.organisation.job.JobRun;
import com.jitrace.app.organisation.job.PrivateResultFile;
import com.jitrace.app.organisation.suspension.SuspensionQueries;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.sync.projection.ProjectionProgress;
import com.jitrace.app.sync.readmodel.ReadModelCursor;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.table.CsvLineWriter;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.io.IOException;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.time.YearMonth;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The job that writes the file for invoices: CSV with one row for each brand. */
@ApplicationScoped
class UsageFileJob implements JobHandler {
    static final String KIND = "usage";

    /** Begins with a byte-order mark, without which Excel misreads Chinese names. */
    private static final String HEADER =
            "\uFEFFmonth,brand_id,brand,plan,price,codes_granted,codes_issued,records,checks,stored_bytes,status\r\n";

    private final Databases databases;
    private final ProjectionProgress progress;
    private final ReadModelQueries readModelQueries;
    private final LicenceUsageQueries licenceUsageQueries;
    private final CustomerListQueries customerListQueries;
    private final LicencePlanRepository licencePlanRepository;
    private final SuspensionQueries suspensionQueries;

    @Inject
    UsageFileJob(
            Databases databases,
            ProjectionProgress progress,
            ReadModelQueries readModelQueries,
            LicenceUsageQueries licenceUsageQueries,
            CustomerListQueries customerListQueries,
            LicencePlanRepository licencePlanRepository,
            SuspensionQueries suspensionQueries) {
        this.databases = databases;
        this.progress = progress;
        this.readModelQueries = readModelQueries;
        this.licenceUsageQueries = licenceUsageQueries;
        this.customerListQueries = customerListQueries;
        this.licencePlanRepository = licencePlanRepository;
        this.suspensionQueries = suspensionQueries;
    }

    @Override
    public String kind() {
        return KIND;
    }

    @Override
    public JobResult run(JobRun run) throws IOException {
        YearMonth month = YearMonth.parse(run.parameters().text("month"));
        List<String> granted = databases.readOnlyControl(() -> licenceUsageQueries.licencesGrantedIn(month));
        List<CustomerListQueries.BrandRow> brands = databases.readOnlyControl(customerListQueries::brands);
        PrivateResultFile result = new PrivateResultFile(run);
        try (Writer out = new OutputStreamWriter(result.open(), StandardCharsets.UTF_8)) {
            out.write(HEADER);
            int done = 0;
            for (CustomerListQueries.BrandRow brand : brands) {
                out.write(databases.withoutCountingAsUse(() -> line(brand, month, granted)));
                run.progress(++done, brands.size());
            }
        }
        return new JobResult.Finished(
                Optional.of(result.written("usage-" + month + ".csv", "text/csv", brands.size())
                        .notSecret()),
                "");
    }

    private String line(CustomerListQueries.BrandRow brand, YearMonth month, List<String> granted) {
        Optional<LicencePlan> plan = databases.readOnlyControl(() -> licencePlanRepository.ofBrand(brand.id()));
        long dueHeight = progress.of(brand.id()).dueHeight();
        return databases.inTransaction(brand.id(), () -> {
            MonthlyUsage usage = licenceUsageQueries.monthlyUsage(month, granted);
            ReadModelCursor cursor = readModelQueries.cursor();
            boolean behind =
                    cursor.height() < dueHeight && cursor.blockTime() < MonthlyUsage.start(month.plusMonths(1));
            return CsvLineWriter.of(Stream.<Object>of(
                            month,
                            brand.id().value(),
                            brand.name(),
                            plan.map(LicencePlan::name).orElse(""),
                            plan.map(LicencePlan::price).orElse(""),
                            usage.codesGranted(),
                            usage.codesIssued(),
                            usage.records(),
                            usage.checks(),
                            usage.storedBytes(),
                            behind ? "incomplete" : status(brand))
                    .map(Object::toString)
                    .toList());
        });
    }

    private String status(CustomerListQueries.BrandRow brand) {
        if (brand.ended()) {
            return "left";
        }
        return suspensionQueries.isInForce() ? "suspended" : "active";
    }
}
