package com.jitrace.app.consumer.message;

import com.jitrace.app.consumer.push.PushResult;
import com.jitrace.app.consumer.push.PushSender;
import com.jitrace.app.organisation.background.BackgroundWork;
import com.jitrace.app.organisation.background.HeartbeatWorker;
import com.jitrace.app.organisation.background.NextWorkTurn;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.organisation.background.WorkRunner;
import com.jitrace.app.organisation.background.WorkTurn;
import com.jitrace.app.organisation.mail.MailLane;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.WebNode;
import com.jitrace.app.organisation.upkeep.ScheduledTask;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Sends the messages that are due. Brands take turns, a few hundred messages at a time. */
@ApplicationScoped
public class OwnerMessageWorker implements BackgroundWork, ScheduledTask {
    private final Databases databases;
    private final OwnerMessageWording ownerMessageWording;
    private final PushSender push;
    private final OwnerMailSender ownerMailSender;
    private final Clock clock;
    private final WorkRunner runner;
    private final OwnerContactRepository ownerContactRepository;
    private final OwnerMessageRepository ownerMessageRepository;
    private final WebNode webNode;
    private final HeartbeatWorker heartbeatWorker;

    @Inject
    OwnerMessageWorker(
            Databases databases,
            OwnerMessageWording ownerMessageWording,
            PushSender push,
            OwnerMailSender ownerMailSender,
            Clock clock,
            WorkRunner runner,
            OwnerContactRepository ownerContactRepository,
            OwnerMessageRepository ownerMessageRepository,
            WebNode webNode,
            HeartbeatWorker heartbeatWorker) {
        this.databases = databases;
        this.ownerMessageWording = ownerMessageWording;
        this.push = push;
        this.ownerMailSender = ownerMailSender;
        this.clock = clock;
        this.runner = runner;
        this.ownerContactRepository = ownerContactRepository;
        this.ownerMessageRepository = ownerMessageRepository;
        this.webNode = webNode;
        this.heartbeatWorker = heartbeatWorker;
    }

    @Override
    public WorkKind kind() {
        return WorkKind.OWNER_MESSAGES;
    }

    @Override
    public Schedule schedule(OrganisationId brand) {
        return look -> ownerMessageRepository.isAnyHeldBy(heartbeatWorker.silentNodes())
                ? 0
                : ownerMessageRepository.firstDueAt();
    }

    @Override
    public void run(OrganisationId brand) {
        runner.wake(kind(), brand);
    }

    /** Queues messages in the caller's transaction, and begins to send after its commit. */
    void add(OwnerMessageTopic topic, List<OwnerMessageRepository.Target> audience) {
        if (!audience.isEmpty()) {
            ownerMessageRepository.add(topic, audience, clock.millis());
            runner.wakeAfterCommit(kind());
        }
    }

    @Override
    public NextWorkTurn takeTurn(WorkTurn turn) {
        OrganisationId brand = turn.organisation();
        boolean checked = checkLetters(brand);
        Map<MailLane, Long> room = ownerMailSender.room(brand);
        List<DueOwnerMessage> due = databases.inTransaction(brand, () -> {
            ownerMessageRepository.takeBackFrom(heartbeatWorker.silentNodes(), clock.millis());
            return ownerMessageRepository.take(webNode, clock.millis(), room);
        });
        List<OwnerMessageText> worded = ownerMessageWording.word(brand, due);
        List<OwnerMessageText> letters = ownerMailSender.isOpen() ? by(OwnerContact.Medium.MAIL, worded) : List.of();
        if (!letters.isEmpty()) {
            ownerMailSender.send(brand, letters);
        }
        Map<PushResult, List<DueOwnerMessage>> pushed = push(by(OwnerContact.Medium.PUSH, worded));
        boolean more = databases.inTransaction(brand, () -> {
            long now = clock.millis();
            // also those without words: a recall is missing for a while when the read model is rebuilt
            ownerMessageRepository.tryLater(due, now);
            ownerMessageRepository.markQueued(
                    letters.stream().map(OwnerMessageText::due).toList(), now);
            ownerMessageRepository.end(
                    pushed.getOrDefault(PushResult.ACCEPTED, List.of()), OwnerMessageRepository.State.PUSHED);
            ownerMessageRepository.end(
                    pushed.getOrDefault(PushResult.REFUSED, List.of()), OwnerMessageRepository.State.FAILED);
            eraseGone(pushed.getOrDefault(PushResult.GONE, List.of()));
            return ownerMessageRepository.firstDueAt() <= now;
        });
        // letters that found no room stay due, and the schedule wakes the worker for them
        return NextWorkTurn.atOnceIf(more && (checked || !due.isEmpty()));
    }

    /** Notes what has become of queued letters. False if it was time for none. */
    private boolean checkLetters(OrganisationId brand) {
        List<String> letterIds =
                databases.inTransaction(brand, () -> ownerMessageRepository.lettersToCheck(clock.millis()));
        if (letterIds.isEmpty()) {
            return false;
        }
        Map<OwnerMessageRepository.State, List<String>> outcomes = ownerMailSender.outcomes(letterIds);
        return databases.inTransaction(brand, () -> {
            outcomes.forEach((state, ids) -> ownerMessageRepository.noteLetters(ids, state, clock.millis()));
            return true;
        });
    }

    private Map<PushResult, List<DueOwnerMessage>> push(List<OwnerMessageText> messages) {
        List<PushResult> outcomes =
                push.send(messages.stream().map(OwnerMessageText::asPush).toList());
        return IntStream.range(0, messages.size())
                .boxed()
                .collect(Collectors.groupingBy(
                        outcomes::get, Collectors.mapping(i -> messages.get(i).due(), Collectors.toList())));
    }

    private void eraseGone(List<DueOwnerMessage> gone) {
        if (!gone.isEmpty()) {
            ownerMessageRepository.end(gone, OwnerMessageRepository.State.FAILED);
            ownerContactRepository.eraseRecipients(
                    gone.stream().map(message -> message.to().recipient()).toList());
        }
    }

    private static List<OwnerMessageText> by(OwnerContact.Medium medium, List<OwnerMessageText> messages) {
        return messages.stream()
                .filter(message -> message.due().to().medium() == medium)
                .toList();
    }
}
