package com.jitrace.app.web.console.layout;

import com.jitrace.app.channel.alert.AlertQueries;
import com.jitrace.app.consumer.report.ProblemReportHandlingService;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.supply.quality.QualityNoticeViewService;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;

/** The number beside "Tasks and alerts". Each page shows it, so it takes four small queries and not all of {@link OpenTodoList}. */
@Named
@RequestScoped
public class TaskBadge {

    private long count = -1;

    private final CurrentUser user;
    private final AlertQueries alertQueries;
    private final ApprovalService approvalService;
    private final QualityNoticeViewService qualityNoticeViewService;
    private final ProblemReportHandlingService problemReportHandlingService;

    @Inject
    TaskBadge(
            CurrentUser user,
            AlertQueries alertQueries,
            ApprovalService approvalService,
            QualityNoticeViewService qualityNoticeViewService,
            ProblemReportHandlingService problemReportHandlingService) {
        this.user = user;
        this.alertQueries = alertQueries;
        this.approvalService = approvalService;
        this.qualityNoticeViewService = qualityNoticeViewService;
        this.problemReportHandlingService = problemReportHandlingService;
    }

    public long count() {
        if (count < 0) {
            count = alertQueries.readOpenCount().pressing()
                    + approvalService.waitingFor(user.required()).size()
                    + qualityNoticeViewService.readOpenCount()
                    + problemReportHandlingService.waiting();
        }
        return count;
    }
}
