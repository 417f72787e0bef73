package com.jitrace.app.web.console.account;

import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.restore.RecordLostInRestore;
import com.jitrace.app.restore.RestoreNoticeService;
import com.jitrace.app.restore.RestoreReviewService;
import com.jitrace.app.restore.SuspendedAccess;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.console.layout.TodoSource;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What an organisation has to check after a restore. */
@Named
@RequestScoped
public class RestoreReviewPage implements TodoSource {
    private final RestoreNoticeService restoreNoticeService;
    private final RestoreReviewService restoreReviewService;
    private final AccountService accountService;
    private final CurrentUser user;
    private final ConsolePageContext consolePageContext;
    private @Nullable List<RestoreNoticeService.Restore> restores;
    private @Nullable List<SuspendedAccess> suspended;
    private @Nullable List<RecordLostInRestore> lost;
    private @Nullable Boolean administrator;

    @Inject
    RestoreReviewPage(
            RestoreNoticeService restoreNoticeService,
            RestoreReviewService restoreReviewService,
            AccountService accountService,
            CurrentUser user,
            ConsolePageContext consolePageContext) {
        this.restoreNoticeService = restoreNoticeService;
        this.restoreReviewService = restoreReviewService;
        this.accountService = accountService;
        this.user = user;
        this.consolePageContext = consolePageContext;
    }

    @Override
    public List<Todo> forPerson(SignedInUser who) {
        String task = who.has(Role.BRAND_ADMIN) ? "restore.task.brand" : "restore.task";
        return isOpen() ? List.of(new Todo(consolePageContext.say(task), "/console/restore.xhtml", true)) : List.of();
    }

    public boolean isRecent() {
        return restoreNoticeService.wasRecent();
    }

    public List<RestoreNoticeService.Restore> restores() {
        if (restores == null) {
            restores = restoreNoticeService.current();
        }
        return restores;
    }

    public boolean isOpen() {
        return restores().stream().anyMatch(one -> !one.reviewed());
    }

    public boolean isCompared() {
        return restores().stream().allMatch(RestoreNoticeService.Restore::compared);
    }

    /** The key of the sentence that tells a brand what its consumers see; "" if there is nothing to tell. */
    public String effectOnVerdicts() {
        if (!user.required().has(Role.BRAND_ADMIN) || (isAdopted() && !isOpen())) {
            return "";
        }
        return isAdopted() ? "restore.not-green.kept" : "restore.not-green.lost";
    }

    private boolean isAdopted() {
        return restores().stream().allMatch(RestoreNoticeService.Restore::adopted);
    }

    public boolean isAdministrator() {
        if (administrator == null) {
            administrator = accountService
                    .administrators(user.required().organisation())
                    .contains(user.required().accountId());
        }
        return administrator;
    }

    /** The topics of the checklist for this person, the most urgent first. */
    public List<String> checks() {
        SignedInUser who = user.required();
        List<String> all = new ArrayList<>();
        if (who.has(Role.BRAND_ADMIN)) {
            all.addAll(
                    isAdopted()
                            ? List.of("marks", "lots", "prints", "serials", "contacts")
                            : List.of("recalls", "marks", "codes", "owners"));
            all.addAll(List.of("tags", "code-access", "settings"));
        }
        if (isAdministrator()) {
            all.addAll(List.of("people", who.has(Role.OPERATOR) ? "customers" : "partners", "links"));
        }
        if (!who.has(Role.OPERATOR) && !who.has(Role.AUDITOR)) {
            all.add(isAdopted() ? "details" : "goods");
        }
        all.add("password");
        return all;
    }

    public List<SuspendedAccess> suspended() {
        if (suspended == null) {
            suspended = isAdministrator() ? restoreReviewService.suspended() : List.of();
        }
        return suspended;
    }

    public List<RecordLostInRestore> lost() {
        if (lost == null) {
            lost = isAdministrator() ? restoreReviewService.lost() : List.of();
        }
        return lost;
    }

    public boolean isCutOff() {
        return lost().size() == RestoreReviewService.LOST_ROWS_MAX;
    }

    public String what(RecordLostInRestore record) {
        return Stream.of("subject.", "act.")
                .map(prefix -> prefix + record.type())
                .filter(consolePageContext.text()::has)
                .findFirst()
                .map(key -> consolePageContext.say(key))
                .orElseGet(() -> consolePageContext.say("restore.other", record.type()));
    }

    public String confirm(String id) {
        return decided(restoreReviewService.confirm(id), "restore.confirmed");
    }

    public String end(String id) {
        return decided(restoreReviewService.end(id), "restore.ended");
    }

    public @Nullable String act(String what) {
        return switch (what) {
            case "all" -> decided(restoreReviewService.confirmAll(), "restore.confirmed");
            case "close" ->
                restoreReviewService.close()
                        ? consolePageContext.go("restore", "restore.closed")
                        : consolePageContext.refuse(consolePageContext.say("restore.decide-first"));
            default -> consolePageContext.refuse(consolePageContext.say("error.409.text"));
        };
    }

    private String decided(boolean found, String message) {
        return consolePageContext.go("restore", found ? message : "restore.decided");
    }
}
