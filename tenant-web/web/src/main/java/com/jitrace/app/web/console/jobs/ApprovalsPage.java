package com.jitrace.app.web.console.jobs;

import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.approval.ApprovalRequest;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.web.console.layout.ApprovalWording;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** Requests that wait for a second person, and earlier decisions. */
@Named
@RequestScoped
public class ApprovalsPage {
    private final ApprovalService approvalService;
    private final CurrentUser user;
    private final ConsolePageContext consolePageContext;
    private @Nullable List<Row> rows;
    private final ApprovalWording approvalWording;

    @Inject
    ApprovalsPage(
            ApprovalService approvalService,
            CurrentUser user,
            ConsolePageContext consolePageContext,
            ApprovalWording approvalWording) {
        this.approvalWording = approvalWording;
        this.approvalService = approvalService;
        this.user = user;
        this.consolePageContext = consolePageContext;
    }

    /**
     * One request.
     *
     * @param state waiting, approved or declined
     * @param mine whether the signed-in user made it, so that another one must decide
     * @param open whether the signed-in user can decide it now
     */
    public record Row(
            String id,
            String what,
            String askedBy,
            long at,
            String state,
            String stateName,
            String decided,
            boolean mine,
            boolean open) {}

    private List<Row> all() {
        if (rows == null) {
            rows = approvalService.all().stream().map(this::row).toList();
        }
        return rows;
    }

    /** The requests that this user can decide now. */
    public List<Row> open() {
        return all().stream().filter(Row::open).toList();
    }

    /** All other requests. */
    public List<Row> rest() {
        return all().stream().filter(row -> !row.open()).toList();
    }

    public @Nullable String approve(String id) {
        return decide(id, true);
    }

    public @Nullable String decline(String id) {
        return decide(id, false);
    }

    private @Nullable String decide(String id, boolean approve) {
        ApprovalService.Decision decision = approvalService.decide(id, approve);
        if (decision instanceof ApprovalService.Decided) {
            return consolePageContext.go("tasks", approve ? "approvals.is-approved" : "approvals.is-declined");
        } else if (decision instanceof ApprovalService.Hindered hindered) {
            return consolePageContext.refuse(
                    consolePageContext.say(hindered.code(), hindered.arguments().toArray()));
        } else if (decision instanceof ApprovalService.AlreadyDecided already) {
            return consolePageContext.refuse(consolePageContext.say(
                    "approvals.already", already.request().decidedByName()));
        }
        return consolePageContext.refuse(consolePageContext.say(
                decision instanceof ApprovalService.OwnRequest ? "approvals.own" : "approvals.unknown"));
    }

    private Row row(ApprovalRequest request) {
        String state = request.state().name().toLowerCase(Locale.ROOT);
        return new Row(
                request.id(),
                approvalWording.asked(request),
                request.askedByName(),
                request.askedAt(),
                state,
                consolePageContext.say("approval.state." + state),
                request.isWaiting()
                        ? ""
                        : consolePageContext.say(
                                "approvals.decided-by",
                                request.decidedByName(),
                                consolePageContext.minute(request.decidedAt())),
                request.isAskedBy(user.required()),
                approvalService.isFor(request, user.required()));
    }
}
