package com.jitrace.app.sync.outbox;

import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.event.Events;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.readmodel.CertifiedOwnKey;
import com.jitrace.chain.entry.Countersign;
import com.jitrace.chain.entry.OwnKeyChange;
import com.jitrace.chain.entry.Statement;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.hibernate.Session;

/** Decisions that wait for a brand's own key. They are not among the {@link OutboxRepository}, so they delay no other. Works in the caller's transaction. */
@ApplicationScoped
public class HeldDecisions {
    /** The reason of a refusal that comes from the brand, not from the chain. */
    static final String DECLINED = "DECLINED";

    private static final List<String> KEY_CHANGES = List.of(OwnKeyChange.TYPE, OwnKeyChange.LOST_TYPE);

    public record HeldDecision(
            long id, String partyId, String subject, List<Statement> statements, String createdBy, long createdAt) {}

    private final Databases databases;
    private final Outbox outbox;
    private final Events events;
    private final Clock clock;

    @Inject
    HeldDecisions(Databases databases, Outbox outbox, Events events, Clock clock) {
        this.databases = databases;
        this.outbox = outbox;
        this.events = events;
        this.clock = clock;
    }

    /** Holds those that the chain would refuse without a countersignature, and returns the others. */
    List<OutboxRepository.Decision> holdWhereNeeded(Session session, List<OutboxRepository.Decision> decisions) {
        if (decisions.stream().noneMatch(HeldDecisions::lacksCountersignature)
                || new CertifiedOwnKey(session).at(clock.millis()).pub().isEmpty()) {
            return decisions;
        }
        decisions.stream().filter(HeldDecisions::lacksCountersignature).forEach(decision -> hold(session, decision));
        return decisions.stream()
                .filter(decision -> !lacksCountersignature(decision))
                .toList();
    }

    private static boolean lacksCountersignature(OutboxRepository.Decision decision) {
        return decision.statements().stream()
                        .anyMatch(one ->
                                Countersign.neededFrom(decision.partyId(), one).isPresent())
                && !(decision.statements().getLast() instanceof Countersign);
    }

    /** Holds a locked decision, without the signatures that it had. */
    void hold(Session session, OutboxRepository.Decision decision) {
        long now = clock.millis();
        List<Statement> unsigned = decision.statements().stream()
                .filter(one -> !(one instanceof Countersign))
                .toList();
        Sql.of(
                        "UPDATE outbox SET state = 'HELD', statements = ?, open_item = NULL, batch_id = NULL, signed_batch = NULL, not_after = 0, changed_at = ? WHERE id = ?",
                        StatementText.write(unsigned),
                        now,
                        decision.id())
                .execute(session);
        events.publish(session, new SubmissionHeld(decision.id(), decision.subject(), now));
    }

    /** Changes of the key first, so that a long list cannot hide a veto; then the oldest. */
    public List<HeldDecision> first(Session session, int rowsMax) {
        return read(session, Sql.of("ORDER BY subject IN (?) DESC, id LIMIT ?", KEY_CHANGES, rowsMax));
    }

    public long count(Session session) {
        return Sql.of("SELECT COUNT(*) FROM outbox WHERE state = 'HELD'").number(session);
    }

    /** Whether an earlier decision was held since this time, and still is. */
    public boolean anyBefore(Session session, long id, long since) {
        return !read(session, Sql.of("AND id < ? AND changed_at >= ? LIMIT 1", id, since))
                .isEmpty();
    }

    /** Empty unless it is held. */
    public Optional<HeldDecision> lock(Session session, long id) {
        return read(session, Sql.of("AND id = ? FOR UPDATE", id)).stream().findFirst();
    }

    private static List<HeldDecision> read(Session session, Sql rest) {
        return Sql.of(
                        "SELECT id, party_id, subject, statements, created_by, created_at FROM outbox WHERE state = 'HELD' ?",
                        rest)
                .list(
                        session,
                        row -> new HeldDecision(
                                row.getLong(1),
                                row.getString(2),
                                row.getString(3),
                                StatementText.read(row.getString(4)),
                                row.getString(5),
                                row.getLong(6)));
    }

    /** Sends a locked decision with its countersignature. */
    public void resume(Session session, HeldDecision decision, Countersign signature) {
        List<Statement> signed = Stream.concat(decision.statements().stream(), Stream.of(signature))
                .toList();
        Sql.of("UPDATE outbox SET statements = ? WHERE id = ?", StatementText.write(signed), decision.id())
                .execute(session);
        resumeWhere(session, Sql.of("id = ?", decision.id()));
    }

    /** For a brand that no longer has an own key. A change of the key is dropped, because it could bring back a lost one. */
    public void resumeAll(Session session) {
        dropKeyChanges(session);
        resumeWhere(session, Sql.of("state = 'HELD'"));
    }

    private void resumeWhere(Session session, Sql condition) {
        long now = clock.millis();
        Sql.of(
                        "UPDATE outbox SET state = 'WAITING', open_item = ?, resumed_at = ?, changed_at = ? WHERE ?",
                        OutboxRepository.NO_SINGLE_ITEM,
                        now,
                        now,
                        condition)
                .execute(session);
        OrganisationId organisation = databases.workingFor();
        databases.afterCommit(() -> outbox.wake(organisation));
    }

    /** Refuses a locked decision. */
    public void decline(Session session, HeldDecision decision) {
        Sql.of(
                        "UPDATE outbox SET state = 'REFUSED', reason = ?, changed_at = ? WHERE id = ?",
                        DECLINED,
                        clock.millis(),
                        decision.id())
                .execute(session);
        events.publish(
                session, new SubmissionRefused(decision.id(), decision.subject(), DECLINED, decision.createdBy()));
    }

    /** Adds a change of the key in place of a held one; empty while another is on its way, which has the same number. */
    public Optional<Long> addKeyChange(Session session, SignedIn by, OwnKeyChange change) {
        if (Sql.of(
                                "SELECT COUNT(*) FROM outbox WHERE state IN ('WAITING', 'SUBMITTED') AND subject IN (?)",
                                KEY_CHANGES)
                        .number(session)
                > 0) {
            return Optional.empty();
        }
        dropKeyChanges(session);
        long id = outbox.add(session, by.organisation(), change.brand(), change.type(), by, List.of(change));
        holdWhereNeeded(
                session,
                List.of(new OutboxRepository.Decision(
                        id, change.brand(), List.of(change), 0, false, change.type(), by.accountId())));
        return Optional.of(id);
    }

    private void dropKeyChanges(Session session) {
        read(session, Sql.of("AND subject IN (?) FOR UPDATE", KEY_CHANGES)).forEach(change -> decline(session, change));
    }
}
