package com.jitrace.app.insight.monthly;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.site.Sites;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Organisations;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.YearMonth;
import java.util.List;
import java.util.stream.Stream;

/** Shows a brand its monthly reports. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
public class ReadingMonthlyReports {
    /** The checks of single items are not kept much longer. */
    static final int MONTHS_MAX = 12;

    private final UnitOfWork unitOfWork;
    private final MonthlyReports reports;
    private final Organisations organisations;

    @Inject
    ReadingMonthlyReports(UnitOfWork unitOfWork, MonthlyReports reports, Organisations organisations) {
        this.unitOfWork = unitOfWork;
        this.reports = reports;
        this.organisations = organisations;
    }

    /** The months that have a report, from the present one backwards. */
    public List<YearMonth> choices() {
        OrganisationId brand = unitOfWork.user().organisation();
        return Stream.iterate(reports.thisMonth(brand), month -> month.minusMonths(1))
                .limit(MONTHS_MAX)
                .toList();
    }

    /** @param named like "2027-01"; any other text gives the last full month, or the present one if the brand has joined in it */
    public MonthlyReport read(String named, Texts text) {
        OrganisationId brand = unitOfWork.user().organisation();
        List<YearMonth> months = choices();
        long start = MonthQueries.start(months.getFirst(), unitOfWork.inOwnDatabase(Sites::zone));
        YearMonth usual = months.get(organisations.find(brand).orElseThrow().createdAt() < start ? 1 : 0);
        return reports.of(
                brand,
                months.stream()
                        .filter(month -> month.toString().equals(named))
                        .findFirst()
                        .orElse(usual),
                text);
    }
}
