package com.jitrace.app.organisation.mail;

import com.jitrace.app.organisation.key.SecretSealer;
import com.jitrace.app.organisation.tenancy.IdGenerator;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Optional;

/** Takes letters in the caller's transaction on the control database, so that a link and its letter are stored together or not at all. */
@ApplicationScoped
public class MailQueue {
    /** Stands for the organisation of letters to applicants. */
    public static final String APPLICANTS = "";

    /** The same for letters to owners, whose addresses no organisation may see. */
    public static final String OWNERS = "owners";

    /** Letters of one kind that people can have sent to one address in an hour. */
    static final int HOURLY_LETTERS_MAX = 5;

    private static final int DAILY_AT_HOUR_UTC = 6;

    private final MailSettings settings;
    private final SecretSealer secretSealer;
    private final Clock clock;
    private final IdGenerator idGenerator;
    private final QueuedMailRepository queuedMailRepository;

    @Inject
    MailQueue(
            MailSettings settings,
            SecretSealer secretSealer,
            Clock clock,
            IdGenerator idGenerator,
            QueuedMailRepository queuedMailRepository) {
        this.settings = settings;
        this.secretSealer = secretSealer;
        this.clock = clock;
        this.idGenerator = idGenerator;
        this.queuedMailRepository = queuedMailRepository;
    }

    /** Whether this installation sends mail. */
    public boolean isOpen() {
        return settings.transport().isPresent();
    }

    /** Key of a text that says why a person cannot have this letter sent now. */
    public Optional<String> refusal(MailRecipient to, String kind) {
        if (!isOpen()) {
            return Optional.of("mail.off");
        }
        long lately = queuedMailRepository.countSince(
                to.address(), kind, clock.millis() - Duration.ofHours(1).toMillis());
        return lately < HOURLY_LETTERS_MAX ? Optional.empty() : Optional.of("mail.too-many");
    }

    public void add(String organisationId, MailContent letter) {
        addOnce(idGenerator.next(), organisationId, letter, false);
    }

    /**
     * Does nothing when a letter with this id was added before.
     *
     * @param id up to 64 hex digits
     * @param daily whether it waits for the recipient's daily letter
     */
    public void addOnce(String id, String organisationId, MailContent letter, boolean daily) {
        if (isOpen() && queuedMailRepository.find(id).isEmpty()) {
            QueuedMail mail = new QueuedMail(id, organisationId, letter, secretSealer, clock.millis());
            if (daily) {
                Duration hour = Duration.ofHours(DAILY_AT_HOUR_UTC);
                mail.holdUntil(clock.instant()
                        .minus(hour)
                        .truncatedTo(ChronoUnit.DAYS)
                        .plus(hour.plusDays(1))
                        .toEpochMilli());
            }
            queuedMailRepository.insert(mail);
        }
    }
}
