package com.jitrace.app.organisation.mail;

import com.jitrace.app.organisation.key.SecretSealer;
import com.jitrace.app.organisation.tenancy.IdGenerator;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Takes letters in the caller's transaction on the control database, so that a link and its letter are stored together or not at all. */
@ApplicationScoped
public class MailQueue {
    /** Stands for the organisation of letters to applicants. */
    public static final String APPLICANTS = "";

    /** The same for letters to owners, whose addresses no organisation may see. */
    private static final String OWNERS = "owners";

    /** Letters of one kind that people can have sent to one address in an hour. */
    static final int HOURLY_LETTERS_MAX = 5;

    private static final int DAILY_AT_HOUR_UTC = 6;
    private static final int FILLED_FOR_MINUTES = 5;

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

    /** Adds a letter about an account or an application, which leaves before all others. */
    public void add(String organisationId, MailContent letter) {
        insertOnce(idGenerator.next(), organisationId, organisationId, MailLane.ACCOUNT, letter);
    }

    /**
     * Adds a notification or a report. Does nothing when a letter with this id was added before.
     *
     * @param id up to 64 hex digits
     * @param daily whether it waits for the recipient's daily letter
     */
    public void addOnce(String id, String organisationId, MailContent letter, boolean daily) {
        Duration hour = Duration.ofHours(DAILY_AT_HOUR_UTC);
        insertOnce(id, organisationId, organisationId, MailLane.NOTIFICATION, letter)
                .filter(mail -> daily)
                .ifPresent(mail -> mail.holdUntil(clock.instant()
                        .minus(hour)
                        .truncatedTo(ChronoUnit.DAYS)
                        .plus(hour.plusDays(1))
                        .toEpochMilli()));
    }

    /** Like {@link #addOnce}. The letter uses the brand's share of the rate, but the brand does not see it. */
    public void addOnceForOwner(String id, OrganisationId brand, MailLane lane, MailContent letter) {
        insertOnce(id, OWNERS, brand.value(), lane, letter);
    }

    private Optional<QueuedMail> insertOnce(
            String id, String organisationId, String senderId, MailLane lane, MailContent letter) {
        if (!isOpen() || queuedMailRepository.find(id).isPresent()) {
            return Optional.empty();
        }
        QueuedMail mail = new QueuedMail(id, organisationId, senderId, lane, letter, secretSealer, clock.millis());
        queuedMailRepository.insert(mail);
        return Optional.of(mail);
    }

    /** How many more letters each lane of this organisation should get now, from a caller that can keep the rest back. */
    public Map<MailLane, Long> room(OrganisationId organisation) {
        Map<String, Long> due = queuedMailRepository.countDue(organisation.value(), clock.millis());
        long wanted = (long) settings.rate().perMinute() * FILLED_FOR_MINUTES;
        return Stream.of(MailLane.values())
                .collect(Collectors.toMap(
                        lane -> lane, lane -> Math.max(0, wanted - due.getOrDefault(lane.name(), 0L))));
    }

    /** What has become of these letters, by their ids. Those that the queue does not have are left out. */
    public Map<String, QueuedMail.State> states(Collection<String> ids) {
        return queuedMailRepository.states(ids);
    }
}
