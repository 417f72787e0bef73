package com.jitrace.app.web.console.jobs;

import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.approval.ApprovalRequest;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.web.console.layout.ApprovalWording;
import com.jitrace.app.web.console.layout.Shell;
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
    private final Shell shell;
    private @Nullable List<Row> rows;
    private final ApprovalWording approvalWording;

    @Inject
    ApprovalsPage(ApprovalService approvalService, CurrentUser user, Shell shell, ApprovalWording approvalWording) {
        this.approvalWording = approvalWording;
        this.approvalService = approvalService;
        this.user = user;
        this.shell = shell;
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
            return shell.go("tasks", approve ? "approvals.is-approved" : "approvals.is-declined");
        } else if (decision instanceof ApprovalService.Hindered hindered) {
            return shell.refuse(shell.say(hindered.code(), hindered.arguments().toArray()));
        } else if (decision instanceof ApprovalService.AlreadyDecided already) {
            return shell.refuse(shell.say("approvals.already", already.request().decidedByName()));
        }
        return shell.refuse(
                shell.say(decision instanceof ApprovalService.OwnRequest ? "approvals.own" : "approvals.unknown"));
    }

    private Row row(ApprovalRequest request) {
        String state = request.state().name().toLowerCase(Locale.ROOT);
        return new Row(
                request.id(),
                approvalWording.asked(request),
                request.askedByName(),
                request.askedAt(),
                state,
                shell.say("approval.state." + state),
                request.isWaiting()
                        ? ""
                        : shell.say("approvals.decided-by", request.decidedByName(), shell.minute(request.decidedAt())),
                request.isAskedBy(user.required()),
                approvalService.isFor(request, user.required()));
    }
}
