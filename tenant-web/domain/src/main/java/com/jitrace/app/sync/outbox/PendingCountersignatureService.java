package com.jitrace.app.sync.outbox;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.event.EventPublisher;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.readmodel.OwnKeyChainStateRepository;
import com.jitrace.chain.entry.CountersignStatement;
import com.jitrace.chain.entry.OwnKeyChangeStatement;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Decisions that wait for a brand's own key. They are not among the open rows, so they delay no other. Works in the caller's transaction. */
@ApplicationScoped
public class PendingCountersignatureService {
    /** The reason of a refusal that comes from the brand, not from the chain. */
    static final String DECLINED = "DECLINED";

    static final List<String> KEY_CHANGES = List.of(OwnKeyChangeStatement.TYPE, OwnKeyChangeStatement.LOST_TYPE);

    public record HeldDecision(
            long id, PartyId partyId, String subject, List<Statement> statements, String createdBy, long createdAt) {}

    private final Databases databases;
    private final Outbox outbox;
    private final EventPublisher eventPublisher;
    private final Clock clock;
    private final OutboxRepository outboxRepository;
    private final OwnKeyChainStateRepository ownKeyChainStateRepository;

    @Inject
    PendingCountersignatureService(
            Databases databases,
            Outbox outbox,
            EventPublisher eventPublisher,
            Clock clock,
            OutboxRepository outboxRepository,
            OwnKeyChainStateRepository ownKeyChainStateRepository) {
        this.databases = databases;
        this.outbox = outbox;
        this.eventPublisher = eventPublisher;
        this.clock = clock;
        this.outboxRepository = outboxRepository;
        this.ownKeyChainStateRepository = ownKeyChainStateRepository;
    }

    /** Holds those that the chain would refuse without a countersignature, and returns the others. */
    List<OutboxRepository.Decision> holdWhereNeeded(List<OutboxRepository.Decision> decisions) {
        if (decisions.stream().noneMatch(PendingCountersignatureService::lacksCountersignature)
                || ownKeyChainStateRepository.at(clock.millis()).pub().isEmpty()) {
            return decisions;
        }
        decisions.stream()
                .filter(PendingCountersignatureService::lacksCountersignature)
                .forEach(this::hold);
        return decisions.stream()
                .filter(decision -> !lacksCountersignature(decision))
                .toList();
    }

    private static boolean lacksCountersignature(OutboxRepository.Decision decision) {
        return decision.statements().stream()
                        .anyMatch(one -> CountersignStatement.neededFrom(
                                        decision.partyId().value(), one)
                                .isPresent())
                && !(decision.statements().getLast() instanceof CountersignStatement);
    }

    /** Holds a locked decision, without the signatures that it had. */
    void hold(OutboxRepository.Decision decision) {
        long now = clock.millis();
        List<Statement> unsigned = decision.statements().stream()
                .filter(one -> !(one instanceof CountersignStatement))
                .toList();
        outboxRepository.hold(decision.id(), unsigned, now);
        eventPublisher.publish(new SubmissionAwaitsOwnKeyEvent(decision.id(), decision.subject(), now));
    }

    /** Sends a locked decision with its countersignature. */
    public void resume(HeldDecision decision, CountersignStatement signature) {
        List<Statement> signed = Stream.concat(decision.statements().stream(), Stream.of(signature))
                .toList();
        outboxRepository.setStatements(decision.id(), signed);
        outboxRepository.resume(decision.id(), clock.millis());
        wakeAfterCommit();
    }

    /** For a brand that no longer has an own key. The chain would now take these decisions, but the key's holder never agreed to them. */
    public void declineAll() {
        outboxRepository.lockAllHeld().forEach(this::decline);
    }

    private void wakeAfterCommit() {
        OrganisationId organisation = databases.workingFor();
        databases.afterCommit(() -> outbox.wake(organisation));
    }

    /** Refuses a locked decision. */
    public void decline(HeldDecision decision) {
        outboxRepository.decline(decision.id(), clock.millis());
        eventPublisher.publish(
                new SubmissionRefusedEvent(decision.id(), decision.subject(), DECLINED, decision.createdBy()));
    }

    /** Adds a change of the key in place of a held one; empty while another is on its way, which has the same number. */
    public Optional<Long> addKeyChange(SignedInUser by, OwnKeyChangeStatement change) {
        if (outboxRepository.hasOpenOfSubjects(KEY_CHANGES)) {
            return Optional.empty();
        }
        dropKeyChanges();
        long id = outbox.add(by.organisation(), new PartyId(change.brand()), change.type(), by, List.of(change));
        holdWhereNeeded(List.of(new OutboxRepository.Decision(
                id, new PartyId(change.brand()), List.of(change), 0, false, change.type(), by.accountId())));
        return Optional.of(id);
    }

    private void dropKeyChanges() {
        outboxRepository.lockHeldOfSubjects(KEY_CHANGES).forEach(this::decline);
    }
}
