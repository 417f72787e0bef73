package com.jitrace.app.web.console.account;

import com.jitrace.app.organisation.account.Accounts;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.restore.LostRecord;
import com.jitrace.app.restore.ReadingRestores;
import com.jitrace.app.restore.ReviewingRestore;
import com.jitrace.app.restore.SuspendedAccess;
import com.jitrace.app.web.console.layout.Shell;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.console.layout.WorkWaiting;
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
public class RestorePage implements WorkWaiting {
    private final ReadingRestores reading;
    private final ReviewingRestore reviewing;
    private final Accounts accounts;
    private final CurrentUser user;
    private final Shell shell;
    private @Nullable List<ReadingRestores.Restore> restores;
    private @Nullable List<SuspendedAccess> suspended;
    private @Nullable List<LostRecord> lost;
    private @Nullable Boolean administrator;

    @Inject
    RestorePage(ReadingRestores reading, ReviewingRestore reviewing, Accounts accounts, CurrentUser user, Shell shell) {
        this.reading = reading;
        this.reviewing = reviewing;
        this.accounts = accounts;
        this.user = user;
        this.shell = shell;
    }

    @Override
    public List<Todo> forPerson(SignedIn who) {
        String task = who.has(Role.BRAND_ADMIN) ? "restore.task.brand" : "restore.task";
        return isOpen() ? List.of(new Todo(shell.say(task), "/console/restore.xhtml", true)) : List.of();
    }

    public boolean isRecent() {
        return reading.wasRecent();
    }

    public List<ReadingRestores.Restore> restores() {
        if (restores == null) {
            restores = reading.current();
        }
        return restores;
    }

    public boolean isOpen() {
        return restores().stream().anyMatch(one -> !one.reviewed());
    }

    public boolean isCompared() {
        return restores().stream().allMatch(ReadingRestores.Restore::compared);
    }

    /** The key of the sentence that tells a brand what its consumers see; "" if there is nothing to tell. */
    public String effectOnVerdicts() {
        if (!user.required().has(Role.BRAND_ADMIN) || (isAdopted() && !isOpen())) {
            return "";
        }
        return isAdopted() ? "restore.not-green.kept" : "restore.not-green.lost";
    }

    private boolean isAdopted() {
        return restores().stream().allMatch(ReadingRestores.Restore::adopted);
    }

    public boolean isAdministrator() {
        if (administrator == null) {
            administrator = accounts.administrators(user.required().organisation())
                    .contains(user.required().accountId());
        }
        return administrator;
    }

    /** The topics of the checklist for this person, the most urgent first. */
    public List<String> checks() {
        SignedIn who = user.required();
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
            suspended = isAdministrator() ? reviewing.suspended() : List.of();
        }
        return suspended;
    }

    public List<LostRecord> lost() {
        if (lost == null) {
            lost = isAdministrator() ? reviewing.lost() : List.of();
        }
        return lost;
    }

    public boolean isCutOff() {
        return lost().size() == ReviewingRestore.LOST_ROWS_MAX;
    }

    public String what(LostRecord record) {
        return Stream.of("subject.", "act.")
                .map(prefix -> prefix + record.type())
                .filter(shell.text()::has)
                .findFirst()
                .map(key -> shell.say(key))
                .orElseGet(() -> shell.say("restore.other", record.type()));
    }

    public String confirm(String id) {
        return decided(reviewing.confirm(id), "restore.confirmed");
    }

    public String end(String id) {
        return decided(reviewing.end(id), "restore.ended");
    }

    public @Nullable String act(String what) {
        return switch (what) {
            case "all" -> decided(reviewing.confirmAll(), "restore.confirmed");
            case "close" ->
                reviewing.close()
                        ? shell.go("restore", "restore.closed")
                        : shell.refuse(shell.say("restore.decide-first"));
            default -> shell.refuse(shell.say("error.409.text"));
        };
    }

    private String decided(boolean found, String message) {
        return shell.go("restore", found ? message : "restore.decided");
    }
}
