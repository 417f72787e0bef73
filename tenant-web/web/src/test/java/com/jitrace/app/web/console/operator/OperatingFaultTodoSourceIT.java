package com.jitrace.app.web.console.operator;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.mail.MailContent;
import com.jitrace.app.organisation.mail.MailQueue;
import com.jitrace.app.organisation.mail.MailRecipient;
import com.jitrace.app.organisation.mail.MailWorker;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.restore.BackupState;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.testing.TestBrand;
import com.jitrace.app.web.testing.TestConsole;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class OperatingFaultTodoSourceIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final TestBrand BRAND = TestBrand.fresh("Home of operators");

    @Test
    void operatorsHearOfALetterThatWaitsAndThenOfItsLoss(@TempDir Path home) {
        MailWorker mailWorker = APPLICATION.the(MailWorker.class);
        MailContent letter = MailContent.of(
                new MailRecipient("unknown@post.example", Language.ENGLISH), "password", "/console/", "someone");
        APPLICATION.the(Databases.class).inControlTransaction(() -> {
            APPLICATION.the(MailQueue.class).add(MailQueue.APPLICANTS, letter);
            return true;
        });

        APPLICATION.clock().move(Duration.ofMinutes(16));
        assertThat(tasks(home)).anyMatch(task -> task.startsWith("Mail is waiting for the sending rate"));

        mailWorker.round();
        assertThat(tasks(home))
                .anyMatch(task -> task.startsWith("Mail was given up") && task.endsWith("550 no such mailbox"));
    }

    private static List<String> tasks(Path home) {
        return TestConsole.at(
                        BRAND,
                        "home.xhtml",
                        () -> new OperatingFaultTodoSource(
                                        new BackupState(home, true),
                                        APPLICATION.the(MailWorker.class),
                                        APPLICATION.the(ConsolePageContext.class),
                                        APPLICATION.clock())
                                .forPerson(
                                        TestOrganisation.operator(APPLICATION).person(Role.OPERATOR)))
                .stream()
                .map(Todo::what)
                .toList();
    }
}
