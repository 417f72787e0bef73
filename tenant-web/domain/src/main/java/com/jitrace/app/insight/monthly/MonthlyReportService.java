package com.jitrace.app.insight.monthly;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.site.SiteFinder;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.time.YearMonth;
import java.time.ZoneId;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Shows a brand its monthly reports. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
public class MonthlyReportService {
    /** The checks of single items are not kept much longer. */
    static final int MONTHS_MAX = 12;

    /** A long report is kept this long, so that paging, sorting and searching do not sum up the year again. */
    private static final Duration KEPT_FOR = Duration.ofMinutes(1);

    private static final int KEPT_LINES_MAX = 50_000;

    private record Edition(OrganisationId brand, YearMonth month, ZoneId zone, Language language) {}

    private final Cache<Edition, MonthlyReport> kept;
    private final UnitOfWork unitOfWork;
    private final MonthlyReportBuilder monthlyReportBuilder;
    private final OrganisationDirectory organisationDirectory;
    private final SiteFinder siteFinder;

    @Inject
    MonthlyReportService(
            UnitOfWork unitOfWork,
            MonthlyReportBuilder monthlyReportBuilder,
            OrganisationDirectory organisationDirectory,
            Clock clock,
            SiteFinder siteFinder) {
        kept = Caffeine.newBuilder()
                .maximumWeight(KEPT_LINES_MAX)
                .weigher((Edition edition, MonthlyReport report) -> lines(report))
                .expireAfterWrite(KEPT_FOR)
                .ticker(() -> TimeUnit.MILLISECONDS.toNanos(clock.millis()))
                .executor(Runnable::run)
                .build();
        this.unitOfWork = unitOfWork;
        this.monthlyReportBuilder = monthlyReportBuilder;
        this.organisationDirectory = organisationDirectory;
        this.siteFinder = siteFinder;
    }

    /** The months that have a report, from the present one backwards. */
    public List<YearMonth> choices() {
        OrganisationId brand = unitOfWork.user().organisation();
        return Stream.iterate(monthlyReportBuilder.thisMonth(brand), month -> month.minusMonths(1))
                .limit(MONTHS_MAX)
                .toList();
    }

    /** @param named like "2027-01"; any other text gives the last full month, or the present one if the brand has joined in it */
    public MonthlyReport read(String named, Texts text) {
        OrganisationId brand = unitOfWork.user().organisation();
        List<YearMonth> months = choices();
        ZoneId zone = unitOfWork.inTransaction(siteFinder::zone);
        long start = MonthlyReportReader.start(months.getFirst(), zone);
        YearMonth usual =
                months.get(organisationDirectory.find(brand).orElseThrow().createdAt() < start ? 1 : 0);
        YearMonth month = months.stream()
                .filter(one -> one.toString().equals(named))
                .findFirst()
                .orElse(usual);
        return keptOrNew(new Edition(brand, month, zone, text.language()), text);
    }

    private MonthlyReport keptOrNew(Edition edition, Texts text) {
        MonthlyReport report = kept.getIfPresent(edition);
        if (report == null) {
            report = monthlyReportBuilder.of(edition.brand(), edition.month(), text);
            if (lines(report) > ListQuery.PAGE_ROWS_MAX) {
                kept.put(edition, report);
            }
        }
        return report;
    }

    private static int lines(MonthlyReport report) {
        return report.markets().size()
                + report.products().size()
                + report.partners().size()
                + report.channels().lines();
    }
}
