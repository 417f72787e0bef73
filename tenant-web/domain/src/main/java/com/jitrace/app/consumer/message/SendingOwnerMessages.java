package com.jitrace.app.consumer.message;

import com.jitrace.app.consumer.push.PushOutcome;
import com.jitrace.app.consumer.push.PushSender;
import com.jitrace.app.organisation.background.BackgroundWork;
import com.jitrace.app.organisation.background.NextTurn;
import com.jitrace.app.organisation.background.Turn;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkRunner;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.upkeep.Chore;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Sends the messages that are due. Brands take turns, a few hundred messages at a time. */
@ApplicationScoped
public class SendingOwnerMessages implements BackgroundWork, Chore {
    private final Databases databases;
    private final MessageWording wording;
    private final PushSender push;
    private final OwnerMail mail;
    private final Clock clock;
    private final WorkRunner runner;
    private final OwnerContactRepository ownerContactRepository;
    private final OwnerMessageRepository ownerMessageRepository;

    @Inject
    SendingOwnerMessages(
            Databases databases,
            MessageWording wording,
            PushSender push,
            OwnerMail mail,
            Clock clock,
            WorkRunner runner,
            OwnerContactRepository ownerContactRepository,
            OwnerMessageRepository ownerMessageRepository) {
        this.databases = databases;
        this.wording = wording;
        this.push = push;
        this.mail = mail;
        this.clock = clock;
        this.runner = runner;
        this.ownerContactRepository = ownerContactRepository;
        this.ownerMessageRepository = ownerMessageRepository;
    }

    @Override
    public WorkKind kind() {
        return WorkKind.OWNER_MESSAGES;
    }

    @Override
    public Schedule schedule(OrganisationId brand) {
        return look -> ownerMessageRepository.firstDueAt();
    }

    @Override
    public void run(OrganisationId brand) {
        runner.wake(kind(), brand);
    }

    /** Queues messages in the caller's transaction, and begins to send after its commit. */
    void add(Topic topic, List<OwnerMessageRepository.Target> audience) {
        if (!audience.isEmpty()) {
            ownerMessageRepository.add(topic, audience, clock.millis());
            runner.wakeAfterCommit(kind());
        }
    }

    @Override
    public NextTurn takeTurn(Turn turn) {
        OrganisationId brand = turn.organisation();
        List<DueMessage> due = databases.inTransaction(brand, () -> ownerMessageRepository.take(clock.millis()));
        List<WordedMessage> worded = wording.word(brand, due);
        List<WordedMessage> letters = mail.isOpen() ? by(Contact.Medium.MAIL, worded) : List.of();
        if (!letters.isEmpty()) {
            mail.send(letters);
        }
        Map<PushOutcome, List<DueMessage>> pushed = push(by(Contact.Medium.PUSH, worded));
        boolean more = databases.inTransaction(brand, () -> {
            long now = clock.millis();
            // also those without words: a recall is missing for a while when the read model is rebuilt
            ownerMessageRepository.tryLater(due, now);
            ownerMessageRepository.end(
                    letters.stream().map(WordedMessage::due).toList(), OwnerMessageRepository.State.MAILED);
            ownerMessageRepository.end(
                    pushed.getOrDefault(PushOutcome.ACCEPTED, List.of()), OwnerMessageRepository.State.PUSHED);
            ownerMessageRepository.end(
                    pushed.getOrDefault(PushOutcome.REFUSED, List.of()), OwnerMessageRepository.State.FAILED);
            eraseGone(pushed.getOrDefault(PushOutcome.GONE, List.of()));
            return ownerMessageRepository.firstDueAt() <= now;
        });
        return NextTurn.atOnceIf(more);
    }

    private Map<PushOutcome, List<DueMessage>> push(List<WordedMessage> messages) {
        List<PushOutcome> outcomes =
                push.send(messages.stream().map(WordedMessage::asPush).toList());
        return IntStream.range(0, messages.size())
                .boxed()
                .collect(Collectors.groupingBy(
                        outcomes::get, Collectors.mapping(i -> messages.get(i).due(), Collectors.toList())));
    }

    private void eraseGone(List<DueMessage> gone) {
        if (!gone.isEmpty()) {
            ownerMessageRepository.end(gone, OwnerMessageRepository.State.FAILED);
            ownerContactRepository.eraseRecipients(
                    gone.stream().map(message -> message.to().recipient()).toList());
        }
    }

    private static List<WordedMessage> by(Contact.Medium medium, List<WordedMessage> messages) {
        return messages.stream()
                .filter(message -> message.due().to().medium() == medium)
                .toList();
    }
}
