package com.jitrace.app.web.console.jobs;

import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.approval.ApprovalHandler;
import com.jitrace.app.organisation.approval.SoleApprovalService;
import com.jitrace.app.web.console.layout.ApprovalWording;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.console.layout.TodoSource;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Shows a brand's only administrator the own open requests, and approves those for the first labels. */
@Named
@RequestScoped
public class SoleApprovalBean implements TodoSource {
    private @Nullable List<SoleApprovalService.OwnRequest> waiting;
    private final SoleApprovalService soleApprovalService;
    private final CurrentUser user;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private final ApprovalWording approvalWording;

    @Inject
    SoleApprovalBean(
            SoleApprovalService soleApprovalService,
            CurrentUser user,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext,
            ApprovalWording approvalWording) {
        this.approvalWording = approvalWording;
        this.soleApprovalService = soleApprovalService;
        this.user = user;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    public List<SoleApprovalService.OwnRequest> waiting() {
        if (waiting == null) {
            waiting = user.required().has(Role.BRAND_ADMIN) ? soleApprovalService.waiting() : List.of();
        }
        return waiting;
    }

    public long labelsLeft() {
        return soleApprovalService.labelsLeft();
    }

    public boolean needsPassword() {
        return waiting().stream().anyMatch(SoleApprovalService.OwnRequest::covered)
                && !soleApprovalService.isSignInFresh();
    }

    public @Nullable String approve() {
        Optional<ApprovalHandler.Hindered> hindered = soleApprovalService.approve(
                pageAddress.text("own-request"), consolePageContext.parameter("own-password"));
        return hindered.isPresent()
                ? consolePageContext.refuse(consolePageContext.say(
                        hindered.get().code(), hindered.get().arguments().toArray()))
                : consolePageContext.go(pageAddress.again(), "approvals.is-approved");
    }

    @Override
    public List<Todo> forPerson(SignedInUser who) {
        return waiting().stream()
                .map(one -> new Todo(
                        consolePageContext.say(
                                one.covered() ? "home.decide" : "alone.needs-second",
                                approvalWording.asked(one.request())),
                        "/console/tasks.xhtml"))
                .toList();
    }
}
