package com.jitrace.app.web.console.operator;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.mail.MailWorker;
import com.jitrace.app.restore.BackupState;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.console.layout.TodoSource;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Tells operators on the home page when backups need them, or mail fails. */
@Dependent
class OperatingFaultTodoSource implements TodoSource {
    /** Shorter delays are usual, as with greylisting. */
    private static final Duration MAIL_LATE_AFTER = Duration.ofMinutes(15);

    private final BackupState backups;
    private final Clock clock;
    private final MailWorker mailWorker;
    private final ConsolePageContext consolePageContext;

    @Inject
    OperatingFaultTodoSource(
            BackupState backups, MailWorker mailWorker, ConsolePageContext consolePageContext, Clock clock) {
        this.clock = clock;
        this.backups = backups;
        this.mailWorker = mailWorker;
        this.consolePageContext = consolePageContext;
    }

    @Override
    public List<Todo> forPerson(SignedInUser who) {
        if (!who.has(Role.OPERATOR)) {
            return List.of();
        }
        List<Todo> all = new ArrayList<>();
        backups.tasks(clock.instant())
                .forEach(task -> all.add(new Todo(
                        consolePageContext.say(task.textKey(), task.detail()),
                        "/manual/docs/operate/backup.md#" + task.section(),
                        task.urgent())));
        MailWorker.Backlog backlog = mailWorker.backlog();
        if (!backlog.fault().isEmpty() && backlog.oldest().compareTo(MAIL_LATE_AFTER) > 0) {
            all.add(new Todo(
                    consolePageContext.say("operating.mail-waits", backlog.letters(), backlog.fault()),
                    "/console/mail.xhtml",
                    true));
        } else if (backlog.oldest().compareTo(MAIL_LATE_AFTER) > 0) {
            all.add(new Todo(
                    consolePageContext.say("operating.mail-slow", backlog.letters()),
                    "/manual/docs/operate/mail.md#the-providers-rate",
                    false));
        }
        MailWorker.Dropped dropped = mailWorker.dropped();
        if (dropped.letters() > 0) {
            all.add(new Todo(
                    consolePageContext.say("operating.mail-dropped", dropped.letters(), dropped.fault()),
                    "/manual/docs/operate/mail.md#when-a-message-is-refused",
                    false));
        }
        return all;
    }
}
