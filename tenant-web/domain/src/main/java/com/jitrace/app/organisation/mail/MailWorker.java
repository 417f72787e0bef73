package com.jitrace.app.organisation.mail;

import com.jitrace.app.organisation.background.BackgroundWork;
import com.jitrace.app.organisation.background.NextWorkTurn;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkTurn;
import com.jitrace.app.organisation.key.SecretSealer;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.mail.MessagingException;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;

/** Sends the letters that are due. Each web node does so; a letter is taken by one at a time. */
@ApplicationScoped
public class MailWorker implements BackgroundWork {
    private static final Logger LOG = Logger.getLogger(MailWorker.class.getName());
    private static final int ROUND_LETTERS_MAX = 200;
    private static final int DAILY_LINES_MAX = 100;
    static final Duration PAUSE_AFTER_REFUSED_LOGIN = Duration.ofMinutes(15);

    private final Databases databases;
    private final MailQueue queue;
    private final MailSettings settings;
    private final SecretSealer secretSealer;
    private final Clock clock;
    private final QueuedMailRepository queuedMailRepository;
    private volatile long pausedUntil;

    @Inject
    MailWorker(
            Databases databases,
            MailQueue queue,
            MailSettings settings,
            SecretSealer secretSealer,
            Clock clock,
            QueuedMailRepository queuedMailRepository) {
        this.databases = databases;
        this.queue = queue;
        this.settings = settings;
        this.secretSealer = secretSealer;
        this.clock = clock;
        this.queuedMailRepository = queuedMailRepository;
    }

    @Override
    public WorkKind kind() {
        return WorkKind.MAIL;
    }

    @Override
    public NextWorkTurn takeTurn(WorkTurn turn) {
        round();
        return NextWorkTurn.WHEN_WOKEN;
    }

    /** Ends early when the mail server fails, because the next letter would wait for it in vain too. */
    public void round() {
        boolean more = queue.isOpen() && clock.millis() >= pausedUntil;
        for (int i = 0; more && i < ROUND_LETTERS_MAX && !Thread.currentThread().isInterrupted(); i++) {
            more = databases.inControlTransaction(this::take).map(this::send).orElse(false);
        }
    }

    private Optional<QueuedMail> take() {
        due(QueuedMail.State.HELD).ifPresent(first -> merge(first));
        Optional<QueuedMail> next = due(QueuedMail.State.WAITING);
        next.ifPresent(mail -> mail.attemptUntil(kind().leaseEnd(clock.millis())));
        return next;
    }

    private Optional<QueuedMail> due(QueuedMail.State state) {
        return queuedMailRepository.firstDue(state, clock.millis());
    }

    /** Makes one letter of all that was held for this recipient. */
    private void merge(QueuedMail first) {
        List<QueuedMail> held = queuedMailRepository.heldFor(first.address(), first.organisationId());
        MailRecipient to = first.letter(secretSealer).to();
        Stream<String> lines = held.stream()
                .limit(DAILY_LINES_MAX)
                .map(one -> one.letter(secretSealer).paragraphs().getFirst());
        String count = Texts.in(to.language()).say("letter.daily.text", held.size());
        queue.add(
                first.organisationId(),
                new MailContent(
                        to,
                        "daily",
                        "/console/home.xhtml",
                        Stream.concat(Stream.of(count), lines).toList()));
        held.forEach(one -> one.end(QueuedMail.State.MERGED));
    }

    /** Whether the mail server works. */
    private boolean send(QueuedMail mail) {
        Optional<MailFault> fault = attempt(mail);
        if (fault.isEmpty()) {
            change(mail, row -> row.end(QueuedMail.State.SENT));
            return true;
        }
        LOG.log(Level.WARNING, "a mail was not sent: {0}", fault.get().answer());
        if (fault.get().kind() == MailFault.Kind.LOGIN) {
            pausedUntil = clock.millis() + PAUSE_AFTER_REFUSED_LOGIN.toMillis();
        }
        boolean forGood = fault.get().kind() == MailFault.Kind.LETTER;
        change(mail, row -> row.failed(fault.get().answer(), forGood, clock.millis()));
        return forGood;
    }

    private Optional<MailFault> attempt(QueuedMail mail) {
        OutgoingMailMessage message = null;
        try {
            message = new OutgoingMailMessage(mail, mail.letter(secretSealer), settings);
            settings.transport().orElseThrow().send(message);
            return Optional.empty();
        } catch (MessagingException | IOException e) {
            return Optional.of(MailFault.of(e, message != null && message.wasTransmitted()));
        }
    }

    private void change(QueuedMail mail, Consumer<QueuedMail> change) {
        databases.inControlTransaction(() -> {
            change.accept(queuedMailRepository.find(mail.id()).orElseThrow());
            return true;
        });
    }

    /**
     * The letters of all organisations that have not left.
     *
     * @param oldest how long the oldest has waited
     * @param fault the server's answer to the oldest that was tried, or ""
     */
    public record Backlog(long letters, Duration oldest, String fault) {}

    public Backlog backlog() {
        long now = clock.millis();
        return databases.readOnlyControl(() -> queuedMailRepository.backlog(now));
    }
}
