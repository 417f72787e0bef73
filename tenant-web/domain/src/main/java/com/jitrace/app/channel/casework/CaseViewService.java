package com.jitrace.app.channel.casework;

import com.jitrace.app.channel.alert.Alert;
import com.jitrace.app.channel.alert.AlertFinding;
import com.jitrace.app.channel.alert.AlertRepository;
import com.jitrace.app.channel.casefacts.AlertCaseItems;
import com.jitrace.app.channel.casefacts.AlertItemRangeQueries;
import com.jitrace.app.channel.casefacts.CaseFactReader;
import com.jitrace.app.channel.casefacts.DailyCheckCount;
import com.jitrace.app.consumer.report.ProblemReport;
import com.jitrace.app.consumer.report.ProblemReportHandlingService;
import com.jitrace.app.consumer.report.ProblemReportRepository;
import com.jitrace.app.consumer.scananalysis.CheckHistoryRepository;
import com.jitrace.app.goods.media.ReencodedPhoto;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.listing.ListRows;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Shows the cases of the signed-in user's brand. Each method gives nothing for an alert that does not exist. */
@ApplicationScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
public class CaseViewService {
    private final UnitOfWork unitOfWork;
    private final AccountService accountService;
    private final AlertRepository alertRepository;
    private final CaseFactReader caseFactReader;
    private final CaseTimelineRepository caseTimelineRepository;
    private final CaseAttachmentRepository caseAttachmentRepository;
    private final ProblemReportRepository problemReportRepository;
    private final CheckHistoryRepository checkHistoryRepository;
    private final AlertItemRangeQueries alertItemRangeQueries;

    @Inject
    CaseViewService(
            UnitOfWork unitOfWork,
            AccountService accountService,
            AlertRepository alertRepository,
            CaseFactReader caseFactReader,
            CaseTimelineRepository caseTimelineRepository,
            CaseAttachmentRepository caseAttachmentRepository,
            ProblemReportRepository problemReportRepository,
            CheckHistoryRepository checkHistoryRepository,
            AlertItemRangeQueries alertItemRangeQueries) {
        this.unitOfWork = unitOfWork;
        this.accountService = accountService;
        this.alertRepository = alertRepository;
        this.caseFactReader = caseFactReader;
        this.caseTimelineRepository = caseTimelineRepository;
        this.caseAttachmentRepository = caseAttachmentRepository;
        this.problemReportRepository = problemReportRepository;
        this.checkHistoryRepository = checkHistoryRepository;
        this.alertItemRangeQueries = alertItemRangeQueries;
    }

    public Optional<CaseFile> find(long id) {
        return of(id, alert -> alert).map(alert -> {
            String assignee = alert.assignee().isEmpty()
                    ? ""
                    : accountService
                            .byId(alert.assignee())
                            .map(SignedInUser::displayName)
                            .orElse("");
            AlertFinding.Goods goods = alert.finding().goods();
            return unitOfWork.inTransaction(() -> new CaseFile(
                    alert,
                    assignee,
                    caseTimelineRepository.entriesOf(id),
                    checkHistoryRepository.of(goods.ref(), goods.index(), unitOfWork.now()),
                    caseFactReader.way(alert)));
        });
    }

    public Optional<AlertCaseItems> items(long id) {
        return of(id, alert -> caseFactReader.items(alert, unitOfWork.now()));
    }

    public Optional<List<DailyCheckCount>> checks(long id) {
        return of(id, alert -> caseFactReader.checks(alert, unitOfWork.now()));
    }

    public Optional<String> territory(long id, Texts text) {
        return of(id, alert -> caseFactReader.territory(alert, unitOfWork.now(), text));
    }

    /** Finds the alert and reads some of its facts in the same transaction. */
    public <T> Optional<T> of(long id, Function<Alert, T> facts) {
        return unitOfWork.inTransaction(() -> alertRepository.find(id).map(facts));
    }

    /** A page of the case's reports. */
    public Optional<ListRows<ProblemReport>> page(long id, ListQuery query) {
        return of(id, alert -> alertItemRangeQueries.reportIds(alert, unitOfWork.now(), query))
                .map(found -> found.load(ids -> unitOfWork.inTransaction(() -> problemReportRepository.load(ids))));
    }

    /** The case's reports after the first {@code offset}, newest first. */
    public Optional<List<ProblemReport>> list(long id, int offset, int rowsMax) {
        return of(id, alert -> alertItemRangeQueries.reports(alert, unitOfWork.now(), offset, rowsMax));
    }

    /** The ids of the case's reports that are not closed and had come by this time. */
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    public List<String> unclosedReports(long id, long until) {
        return of(
                        id,
                        alert -> alertItemRangeQueries.unclosedReportIds(
                                alert, unitOfWork.now(), until, ProblemReportHandlingService.CLOSED_REPORTS_MAX))
                .orElse(List.of());
    }

    /** The cases that a report raised or was attached to, oldest first. */
    public List<Long> list(String report) {
        return unitOfWork.inTransaction(() -> caseAttachmentRepository.casesOfReport(report));
    }

    /** One of the case's photos. */
    public Optional<ReencodedPhoto> one(long id, String hash) {
        return unitOfWork.inTransaction(() -> caseAttachmentRepository.findPhoto(id, hash));
    }
}
