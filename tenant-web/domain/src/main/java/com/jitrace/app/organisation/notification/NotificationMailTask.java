package com.jitrace.app.organisation.notification;

import com.jitrace.app.organisation.account.AccountMailSettings;
import com.jitrace.app.organisation.account.AccountMailSettingsRepository;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.mail.MailContent;
import com.jitrace.app.organisation.mail.MailQueue;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/**
 * Turns notifications into e-mails as their recipients chose. The two are in different databases, so an e-mail is named after its notification and
 * added once.
 */
@ApplicationScoped
public class NotificationMailTask implements ScheduledTask {
    private static final int ROUND_ROWS_MAX = 500;

    private final Databases databases;
    private final AccountService accountService;
    private final MailQueue mail;
    private final AccountMailSettingsRepository accountMailSettingsRepository;
    private final NotificationRepository notificationRepository;

    @Inject
    NotificationMailTask(
            Databases databases,
            AccountService accountService,
            MailQueue mail,
            AccountMailSettingsRepository accountMailSettingsRepository,
            NotificationRepository notificationRepository) {
        this.databases = databases;
        this.accountService = accountService;
        this.mail = mail;
        this.accountMailSettingsRepository = accountMailSettingsRepository;
        this.notificationRepository = notificationRepository;
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {
        return look -> notificationRepository.hasAnyToMail() ? look.now() : NEVER;
    }

    @Override
    public void run(OrganisationId organisation) {
        List<Notification> fresh =
                databases.inTransaction(organisation, () -> notificationRepository.toMail(ROUND_ROWS_MAX));
        for (Notification one : fresh) {
            List<String> readers = readers(organisation, one);
            databases.inControlTransaction(() -> {
                readers.forEach(reader -> add(organisation, one, reader));
                return true;
            });
            databases.inTransaction(organisation, () -> notificationRepository.markMailed(one.id()));
        }
    }

    private List<String> readers(OrganisationId organisation, Notification one) {
        return one.roles().isEmpty()
                ? accountService.standing(one.accountId()).map(enabled -> one.accountId()).stream()
                        .toList()
                : accountService.having(organisation, one.roles()).stream()
                        .filter(id -> !id.equals(one.accountId()))
                        .toList();
    }

    private void add(OrganisationId organisation, Notification one, String reader) {
        AccountMailSettings box = accountMailSettingsRepository.findOrNew(reader);
        AccountMailSettings.Pace pace = box.pace(one.topic());
        box.recipient().filter(to -> pace != AccountMailSettings.Pace.NEVER).ifPresent(to -> {
            Texts texts = Texts.in(to.language());
            MailContent letter = new MailContent(
                    to, one.topic().name(), one.link(), List.of(one.sentence(texts), texts.say("letter.why")));
            mail.addOnce(
                    SecretTokens.sha256(reader + " " + one.id() + " " + one.toldAt()),
                    organisation.value(),
                    letter,
                    pace == AccountMailSettings.Pace.DAILY || one.kind().equals(Notification.DAILY_ALERT));
        });
    }
}
