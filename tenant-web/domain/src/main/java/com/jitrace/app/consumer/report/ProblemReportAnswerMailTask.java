package com.jitrace.app.consumer.report;

import com.jitrace.app.organisation.link.NewSecretLink;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import com.jitrace.app.organisation.link.SecretLinkService;
import com.jitrace.app.organisation.mail.MailContent;
import com.jitrace.app.organisation.mail.MailLane;
import com.jitrace.app.organisation.mail.MailQueue;
import com.jitrace.app.organisation.mail.MailRecipient;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import com.jitrace.app.text.Language;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** Mails a report's answer to the contact that the consumer has left, and then forgets the contact of a closed report. */
@ApplicationScoped
public class ProblemReportAnswerMailTask implements ScheduledTask {

    private static final String LETTER = "owner.report-answer";
    private static final int REPORTS_PER_RUN = 200;

    private final Databases databases;
    private final ProblemReportRepository problemReportRepository;
    private final SecretLinkService secretLinkService;
    private final MailQueue mailQueue;

    @Inject
    ProblemReportAnswerMailTask(
            Databases databases,
            ProblemReportRepository problemReportRepository,
            SecretLinkService secretLinkService,
            MailQueue mailQueue) {
        this.databases = databases;
        this.problemReportRepository = problemReportRepository;
        this.secretLinkService = secretLinkService;
        this.mailQueue = mailQueue;
    }

    /** False for a phone number, and in an installation that sends no mail. A person must then pass the answer on. */
    public boolean canReach(ProblemReport report) {
        return mailQueue.isOpen()
                && MailRecipient.read(report.contact(), Language.ENGLISH).isPresent();
    }

    @Override
    public Schedule schedule(OrganisationId organisation) {
        return look -> problemReportRepository.withAnswerDue(1).isEmpty() ? NEVER : look.now();
    }

    @Override
    public void run(OrganisationId organisation) {
        List<ProblemReport> due = databases.inTransaction(
                organisation,
                () -> problemReportRepository.load(problemReportRepository.withAnswerDue(REPORTS_PER_RUN)));
        for (ProblemReport report : due) {
            report.recipientOfAnswer()
                    .filter(any -> mailQueue.isOpen())
                    .ifPresent(recipient -> send(organisation, report, recipient));
            databases.inTransaction(organisation, () -> {
                problemReportRepository.markAnswerSent(report);
                return true;
            });
        }
    }

    /** The letter's id follows from the answer, so that a run which was interrupted sends no second letter. */
    private void send(OrganisationId organisation, ProblemReport report, MailRecipient recipient) {
        String statusPage = databases.inTransaction(
                organisation,
                () -> secretLinkService
                        .issue(new NewSecretLink(SecretLinkPurpose.PROBLEM_REPORT, report.id()))
                        .address());
        MailContent letter = MailContent.of(
                recipient, LETTER, formPath(report.subject()) + statusPage, report.reference(), report.answer());
        String id = Hash.over((report.id() + " " + report.changedAt()).getBytes(StandardCharsets.UTF_8))
                .hex();
        databases.inControlTransaction(() -> {
            mailQueue.addOnceForOwner(id, organisation, MailLane.NOTIFICATION, letter);
            return true;
        });
    }

    private static String formPath(ProblemReport.Subject subject) {
        return "/report" + (subject.gtin().isEmpty() ? "/c/" : "/01/" + subject.gtin() + "/21/")
                + URLEncoder.encode(subject.serial(), StandardCharsets.UTF_8).replace("+", "%20");
    }
}
