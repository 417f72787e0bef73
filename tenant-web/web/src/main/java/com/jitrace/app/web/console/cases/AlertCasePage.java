package com.jitrace.app.web.console.cases;

import com.jitrace.app.channel.alert.Alert;
import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertKind;
import com.jitrace.app.channel.alert.AlertWording;
import com.jitrace.app.channel.casefacts.AlertCaseItems;
import com.jitrace.app.channel.casefacts.DailyCheckCount;
import com.jitrace.app.channel.casework.CaseFile;
import com.jitrace.app.channel.casework.CaseStepResult;
import com.jitrace.app.channel.casework.CaseTimelineEntry;
import com.jitrace.app.channel.casework.CaseViewService;
import com.jitrace.app.channel.evidence.EvidencePdfOptions;
import com.jitrace.app.consumer.report.ProblemReport;
import com.jitrace.app.consumer.report.ProblemReportStatus;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.console.list.DatabasePagedListSource;
import com.jitrace.app.web.console.list.ListUrlState;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Shows the case that the address names. */
@Named
@RequestScoped
public class AlertCasePage {
    private final CaseViewService caseViewService;
    private final CurrentUser user;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private @Nullable Optional<CaseFile> file;
    private @Nullable AlertCaseItems items;
    private @Nullable String territory;
    private @Nullable List<DailyCheckCount> checks;
    private @Nullable ListRows<ProblemReport> reports;

    @Inject
    AlertCasePage(
            CaseViewService caseViewService,
            CurrentUser user,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.caseViewService = caseViewService;
        this.user = user;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    public long id() {
        return pageAddress.number("id", 0);
    }

    public boolean isFound() {
        return found().isPresent();
    }

    private Optional<CaseFile> found() {
        if (file == null) {
            file = caseViewService.find(id());
        }
        return file;
    }

    public CaseFile file() {
        return found().orElseThrow();
    }

    public Alert alert() {
        return file().alert();
    }

    public AlertWording wording() {
        return new AlertWording(alert(), consolePageContext.text());
    }

    /** Whether the user can work on cases; auditors only read them. */
    public boolean isWorking() {
        return !user.required().has(Role.AUDITOR);
    }

    public String colour() {
        return switch (alert().finding().strength()) {
            case STRONG -> "bad";
            case MEDIUM -> "wait";
            case WEAK -> "";
        };
    }

    /** The one item as programs name it, or "". */
    public String item() {
        AlertFinding.Goods goods = alert().finding().goods();
        return goods.isOneItem() ? goods.ref() + "/" + goods.index() : "";
    }

    public boolean isAboutDelivery() {
        return Set.of(AlertKind.NOT_ARRIVED, AlertKind.MISSING_GOODS_CHECKED)
                .contains(alert().finding().kind());
    }

    /** The facts that matter most come first. */
    public List<String> tabs() {
        if (alert().finding().kind() == AlertKind.CONSUMER_REPORT) {
            return List.of("reports", "items", "checks");
        }
        return item().isEmpty() ? List.of("items", "checks", "reports") : List.of("checks", "way", "items", "reports");
    }

    public String tab() {
        return tabs().contains(pageAddress.text("tab")) ? pageAddress.text("tab") : tabs().getFirst();
    }

    public AlertCaseItems items() {
        if (items == null) {
            items = caseViewService.items(id()).orElseThrow();
        }
        return items;
    }

    public List<DailyCheckCount> checks() {
        if (checks == null) {
            checks = caseViewService.checks(id()).orElseThrow();
        }
        return checks;
    }

    public String territory() {
        if (territory == null) {
            territory =
                    caseViewService.territory(id(), consolePageContext.text()).orElseThrow();
        }
        return territory;
    }

    public DatabasePagedListSource<ProblemReport> reportRows() {
        return query -> caseViewService.page(id(), query).orElseThrow();
    }

    public ListRows<ProblemReport> reports() {
        if (reports == null) {
            reports = caseViewService
                    .page(id(), tab().equals("reports") ? ListUrlState.mainQuery(pageAddress) : ListQuery.FIRST_PAGE)
                    .orElseThrow();
        }
        return reports;
    }

    /** Those of the shown page, of which the user chooses some for the PDF. */
    public List<ProblemReport> printableReports() {
        return reports().rows().stream().limit(EvidencePdfOptions.REPORTS_MAX).toList();
    }

    public boolean hasOpenReports() {
        return reports().total() > ListQuery.PAGE_ROWS_MAX
                || reports().rows().stream().anyMatch(report -> report.status() != ProblemReportStatus.CLOSED);
    }

    public String place(ProblemReport report) {
        return report.words().whereIn(consolePageContext.text().language());
    }

    /** Newest first. */
    public List<CaseTimelineEntry> timeline() {
        return List.copyOf(file().entries().reversed());
    }

    /** Goes to the case again with a message, or stays and says what to correct. */
    @Nullable
    String after(CaseStepResult outcome, String message, Object... values) {
        return outcome == CaseStepResult.DONE
                ? consolePageContext.go("case?id=" + id() + "&tab=" + tab(), message, values)
                : consolePageContext.refuse(outcome.in(consolePageContext.text()));
    }
}
