package com.jitrace.app.organisation.mail;

import com.jitrace.app.organisation.background.BackgroundWork;
import com.jitrace.app.organisation.background.HeartbeatWorker;
import com.jitrace.app.organisation.background.NextWorkTurn;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkTurn;
import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.key.SecretSealer;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.WebNode;
import com.jitrace.app.text.Texts;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import jakarta.mail.MessagingException;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;

/** Sends the letters that are due. Each web node does so; a letter is taken by one at a time, and all share one {@link MailRate}. */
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
    private final MailUsageRepository mailUsageRepository;
    private volatile long pausedUntil;
    private final WebNode webNode;
    private final HeartbeatWorker heartbeatWorker;

    @Inject
    MailWorker(
            Databases databases,
            MailQueue queue,
            MailSettings settings,
            SecretSealer secretSealer,
            Clock clock,
            QueuedMailRepository queuedMailRepository,
            MailUsageRepository mailUsageRepository,
            WebNode webNode,
            HeartbeatWorker heartbeatWorker) {
        this.heartbeatWorker = heartbeatWorker;
        this.webNode = webNode;
        this.databases = databases;
        this.queue = queue;
        this.settings = settings;
        this.secretSealer = secretSealer;
        this.clock = clock;
        this.queuedMailRepository = queuedMailRepository;
        this.mailUsageRepository = mailUsageRepository;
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

    /** Ends when the rate is used up, or when the mail server fails, because the next letter would wait for it in vain too. */
    public void round() {
        Set<String> silentNodes = heartbeatWorker.silentNodes();
        if (!silentNodes.isEmpty()) {
            databases.inControlWithoutTransaction(() -> queuedMailRepository.takeBackFrom(silentNodes, clock.millis()));
        }
        if (!databases.readOnlyControl(() -> queuedMailRepository.hasDue(clock.millis()))) {
            return;
        }
        repeat(this::giveUpOverdue);
        if (queue.isOpen() && clock.millis() >= pausedUntil) {
            repeat(this::mergeNextHeld);
            repeat(() ->
                    databases.inControlTransaction(this::take).map(this::send).orElse(false));
        }
    }

    private static void repeat(BooleanSupplier step) {
        boolean more = true;
        for (int i = 0; more && i < ROUND_LETTERS_MAX && !Thread.currentThread().isInterrupted(); i++) {
            more = step.getAsBoolean();
        }
    }

    private boolean giveUpOverdue() {
        return databases.inControlTransaction(() -> {
            List<QueuedMail> overdue = queuedMailRepository.lockOverdue(clock.millis());
            overdue.forEach(mail -> mail.giveUp(clock.millis()));
            return !overdue.isEmpty();
        });
    }

    private boolean mergeNextHeld() {
        return databases.inControlTransaction(() -> {
            Optional<QueuedMail> first = queuedMailRepository.lockFirstHeld(clock.millis());
            first.ifPresent(this::merge);
            return first.isPresent();
        });
    }

    private Optional<QueuedMail> take() {
        long turn = mailUsageRepository.lockNextTurn();
        long now = clock.millis();
        List<MailRate.DueLane> due = queuedMailRepository.dueLanes(now);
        if (due.isEmpty()) {
            return Optional.empty();
        }
        long lastMinute =
                queuedMailRepository.countTriedSince(now - Duration.ofMinutes(1).toMillis());
        Optional<QueuedMail> next = settings.rate()
                .next(due, lastMinute, mailUsageRepository.lastDay(now))
                .flatMap(lane -> queuedMailRepository.lockFirstDue(lane, now));
        next.ifPresent(mail -> {
            mail.attempt(webNode, now, kind().leaseEnd(now));
            mailUsageRepository.count(mail, turn);
        });
        return next;
    }

    /** Makes one letter of all that was held for this recipient. */
    private void merge(QueuedMail first) {
        List<QueuedMail> held = queuedMailRepository.heldFor(first.address(), first.organisationId());
        MailRecipient to = first.letter(secretSealer).to();
        Stream<String> lines = held.stream()
                .limit(DAILY_LINES_MAX)
                .map(one -> one.letter(secretSealer).paragraphs().getFirst());
        String count = Texts.in(to.language()).say("letter.daily.text", held.size());
        queue.addOnce(
                SecretTokens.sha256("daily " + first.id()),
                first.organisationId(),
                new MailContent(
                        to,
                        "daily",
                        "/console/home.xhtml",
                        Stream.concat(Stream.of(count), lines).toList()),
                false);
        held.forEach(one -> one.end(QueuedMail.State.MERGED));
    }

    /** Whether the mail server works. */
    private boolean send(QueuedMail mail) {
        Optional<MailFault> fault = attempt(mail);
        if (fault.isEmpty()) {
            change(mail, row -> row.sent(clock.millis()));
            return true;
        }
        LOG.log(Level.WARNING, "a mail was not sent: {0}", fault.get().answer());
        if (fault.get().kind() == MailFault.Kind.LOGIN) {
            pausedUntil = clock.millis() + PAUSE_AFTER_REFUSED_LOGIN.toMillis();
        }
        boolean forGood = fault.get().kind() == MailFault.Kind.LETTER;
        change(mail, row -> {
            row.failed(fault.get(), clock.millis());
            if (!forGood) {
                mailUsageRepository.uncount(mail);
            }
        });
        return forGood;
    }

    private Optional<MailFault> attempt(QueuedMail mail) {
        OutgoingMailMessage message = null;
        try {
            message = new OutgoingMailMessage(mail, mail.letter(secretSealer), settings);
            settings.transport().orElseThrow().send(message);
            return Optional.empty();
        } catch (MessagingException | IOException e) {
            return Optional.of(MailFault.of(e, mail.address(), message != null && message.wasTransmitted()));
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

    /**
     * The letters of all organisations that were given up in the last 24 hours.
     *
     * @param fault the server's answer to the latest, or ""
     */
    public record Dropped(long letters, String fault) {}

    public Dropped dropped() {
        long since = clock.millis() - Duration.ofDays(1).toMillis();
        return databases.readOnlyControl(() -> queuedMailRepository.droppedSince(since));
    }
}
