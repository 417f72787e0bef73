package com.jitrace.app.governance;

import com.jitrace.app.organisation.key.Sealing;
import com.jitrace.app.organisation.mail.Letter;
import com.jitrace.app.organisation.mail.MailQueue;
import com.jitrace.app.organisation.mail.Recipient;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Locale;
import java.util.Optional;

/** Sends applicants the address of their page, and the decision. Anyone can name any mailbox, so the letters hold no word of the applicant. */
@ApplicationScoped
class MailingApplicants {
    private static final String SEALED_AS = "application key";

    private final MailQueue mail;
    private final Sealing sealing;
    private final ApplicantMailboxRepository applicantMailboxRepository;

    @Inject
    MailingApplicants(MailQueue mail, Sealing sealing, ApplicantMailboxRepository applicantMailboxRepository) {
        this.mail = mail;
        this.sealing = sealing;
        this.applicantMailboxRepository = applicantMailboxRepository;
    }

    Optional<String> refusal(Recipient to) {
        return mail.refusal(to, "applied");
    }

    void received(Application application, String key, Recipient to) {
        applicantMailboxRepository.insert(application.id(), to, sealing.seal(SEALED_AS, application.id(), key));
        mail.add(MailQueue.APPLICANTS, letter(to, "applied", application, key));
    }

    /** Moves the application on; after a decision the applicant is told, and address and key are forgotten. */
    void move(Application application, Application.State next) {
        application.moveTo(next);
        if (next == Application.State.ADMITTED || next == Application.State.DECLINED) {
            applicantMailboxRepository
                    .lock(application.id())
                    .ifPresent(mailbox -> mail.add(
                            MailQueue.APPLICANTS,
                            letter(
                                    mailbox.to(),
                                    next.name().toLowerCase(Locale.ROOT),
                                    application,
                                    sealing.open(SEALED_AS, application.id(), mailbox.sealedKey()))));
            applicantMailboxRepository.delete(application.id());
        }
    }

    private static Letter letter(Recipient to, String kind, Application application, String key) {
        return Letter.of(to, kind, "/console/application.xhtml?key=" + key, application.reference());
    }
}
