package com.jitrace.app.web.console.layout;

import com.jitrace.app.consumer.report.ProblemReportHandlingService;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.approval.ApprovalService;
import jakarta.enterprise.context.RequestScoped;
import jakarta.enterprise.inject.Instance;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Collects what waits for a person: decisions, reports of consumers, and the tasks of every group of pages. */
@RequestScoped
class OpenTodoList {
    private final ApprovalService approvalService;
    private final ProblemReportHandlingService problemReportHandlingService;
    private final Instance<TodoSource> waiting;
    private final ConsolePageContext consolePageContext;
    private final ApprovalWording approvalWording;

    @Inject
    OpenTodoList(
            ApprovalService approvalService,
            ProblemReportHandlingService problemReportHandlingService,
            Instance<TodoSource> waiting,
            ConsolePageContext consolePageContext,
            ApprovalWording approvalWording) {
        this.approvalWording = approvalWording;
        this.approvalService = approvalService;
        this.problemReportHandlingService = problemReportHandlingService;
        this.waiting = waiting;
        this.consolePageContext = consolePageContext;
    }

    /** The most urgent first. */
    List<Todo> of(SignedInUser who) {
        List<Todo> all = new ArrayList<>();
        approvalService
                .waitingFor(who)
                .forEach(request -> all.add(new Todo(
                        consolePageContext.say("home.decide", approvalWording.asked(request)),
                        "/console/tasks.xhtml")));
        boolean readsReports = who.has(Role.BRAND_USER) || who.has(Role.BRAND_ADMIN) || who.has(Role.OPERATOR);
        long unread = readsReports ? problemReportHandlingService.waiting() : 0;
        if (unread > 0) {
            all.add(new Todo(consolePageContext.say("home.reports", unread), "/console/reports.xhtml"));
        }
        waiting.forEach(family -> all.addAll(family.forPerson(who)));
        all.sort(Comparator.comparing(Todo::urgent).reversed());
        return all;
    }
}
