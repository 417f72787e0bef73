package com.jitrace.app.governance;

import com.jitrace.app.organisation.key.SecretSealer;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import com.jitrace.app.organisation.mail.MailContent;
import com.jitrace.app.organisation.mail.MailQueue;
import com.jitrace.app.organisation.mail.MailRecipient;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Locale;
import java.util.Optional;

/** Sends applicants the address of their page, and the decision. Anyone can name any mailbox, so the letters hold no word of the applicant. */
@ApplicationScoped
class ApplicantMailSender {
    private static final String SEALED_AS = "application key";

    private final MailQueue mail;
    private final SecretSealer secretSealer;
    private final ApplicantMailboxRepository applicantMailboxRepository;

    @Inject
    ApplicantMailSender(
            MailQueue mail, SecretSealer secretSealer, ApplicantMailboxRepository applicantMailboxRepository) {
        this.mail = mail;
        this.secretSealer = secretSealer;
        this.applicantMailboxRepository = applicantMailboxRepository;
    }

    Optional<String> refusal(MailRecipient to) {
        return mail.refusal(to, "applied");
    }

    void received(BrandApplication application, String key, MailRecipient to) {
        applicantMailboxRepository.insert(application.id(), to, secretSealer.seal(SEALED_AS, application.id(), key));
        mail.add(MailQueue.APPLICANTS, letter(to, "applied", application, key));
    }

    /** Moves the application on; after a decision the applicant is told, and address and key are forgotten. */
    void move(BrandApplication application, BrandApplication.State next) {
        application.moveTo(next);
        if (next == BrandApplication.State.ADMITTED || next == BrandApplication.State.DECLINED) {
            applicantMailboxRepository
                    .lock(application.id())
                    .ifPresent(mailbox -> mail.add(
                            MailQueue.APPLICANTS,
                            letter(
                                    mailbox.to(),
                                    next.name().toLowerCase(Locale.ROOT),
                                    application,
                                    secretSealer.open(SEALED_AS, application.id(), mailbox.sealedKey()))));
            applicantMailboxRepository.delete(application.id());
        }
    }

    private static MailContent letter(MailRecipient to, String kind, BrandApplication application, String key) {
        return MailContent.of(to, kind, SecretLinkPurpose.APPLICATION.address(key), application.reference());
    }
}
