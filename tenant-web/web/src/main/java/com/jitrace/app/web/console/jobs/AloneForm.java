package com.jitrace.app.web.console.jobs;

import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.approval.ApprovingAlone;
import com.jitrace.app.organisation.approval.Decidable;
import com.jitrace.app.web.console.layout.ApprovalWords;
import com.jitrace.app.web.console.layout.Here;
import com.jitrace.app.web.console.layout.Shell;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.console.layout.WorkWaiting;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Shows a brand's only administrator the own open requests, and approves those for the first labels. */
@Named
@RequestScoped
public class AloneForm implements WorkWaiting {
    private @Nullable List<ApprovingAlone.OwnRequest> waiting;
    private final ApprovingAlone approving;
    private final CurrentUser user;
    private final Here here;
    private final Shell shell;
    private final ApprovalWords words;

    @Inject
    AloneForm(ApprovingAlone approving, CurrentUser user, Here here, Shell shell, ApprovalWords words) {
        this.words = words;
        this.approving = approving;
        this.user = user;
        this.here = here;
        this.shell = shell;
    }

    public List<ApprovingAlone.OwnRequest> waiting() {
        if (waiting == null) {
            waiting = user.required().has(Role.BRAND_ADMIN) ? approving.waiting() : List.of();
        }
        return waiting;
    }

    public long labelsLeft() {
        return approving.labelsLeft();
    }

    public boolean needsPassword() {
        return waiting().stream().anyMatch(ApprovingAlone.OwnRequest::covered) && !approving.isSignInFresh();
    }

    public @Nullable String approve() {
        Optional<Decidable.Hindered> hindered =
                approving.approve(here.text("own-request"), shell.parameter("own-password"));
        return hindered.isPresent()
                ? shell.refuse(shell.say(
                        hindered.get().code(), hindered.get().arguments().toArray()))
                : shell.go(here.again(), "approvals.is-approved");
    }

    @Override
    public List<Todo> forPerson(SignedIn who) {
        return waiting().stream()
                .map(one -> new Todo(
                        shell.say(one.covered() ? "home.decide" : "alone.needs-second", words.asked(one.request())),
                        "/console/tasks.xhtml"))
                .toList();
    }
}
