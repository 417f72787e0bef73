package com.jitrace.app.sync.outbox;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.text.Texts;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.SellStatement;
import com.jitrace.chain.entry.Statement;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Statements of one decision with their state: waiting → submitted → final, or refused with a reason. {@link OutboxRepository} changes it. */
@Entity
@Table(name = "outbox")
public class OutboxMessage {
    /** Pages show WAITING, HELD and SUBMITTED as "waiting". */
    public enum State {
        WAITING,
        /** Set aside until the brand's own key signs it: see {@link PendingCountersignatureService}. */
        HELD,
        SUBMITTED,
        FINAL,
        REFUSED
    }

    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    private long id;

    private String partyId;
    private String subject;
    private String statements;

    @Enumerated(EnumType.STRING)
    private State state;

    private @Nullable String batchId;
    private int firstEntry;
    private String soldRef = "";
    private int soldFirst;
    private int soldLast;
    private @Nullable String reason;
    private @Nullable String detail;
    private long height;
    private String createdBy;
    private long createdAt;
    private long changedAt;

    @SuppressWarnings("NullAway.Init")
    protected OutboxMessage() {}

    OutboxMessage(PartyId partyId, String subject, List<Statement> statements, String createdBy, long now) {
        this.partyId = partyId.value();
        this.subject = subject;
        this.statements = StatementCodec.write(statements);
        this.state = State.WAITING;
        this.createdBy = createdBy;
        this.createdAt = now;
        this.changedAt = now;
        if (statements.stream()
                .allMatch(statement ->
                        statement instanceof SellStatement sale && sale.goods() instanceof EventGoods.Loose)) {
            noteSale(statements.stream()
                    .flatMap(sale -> ((EventGoods.Loose) ((SellStatement) sale).goods()).items().stream())
                    .toList());
        }
    }

    private void noteSale(List<BatchItems> items) {
        List<String> batches = items.stream().map(BatchItems::batch).distinct().toList();
        if (!batches.isEmpty()) {
            soldRef = batches.size() == 1 ? batches.getFirst() : OutboxRepository.SEVERAL_BATCHES;
            soldFirst = items.stream()
                    .mapToInt(some -> some.ranges().ranges().getFirst().first())
                    .min()
                    .orElseThrow();
            soldLast =
                    items.stream().mapToInt(some -> some.ranges().last()).max().orElseThrow();
        }
    }

    /** Stores it and returns its id. */
    long insert(OutboxRepository outboxRepository) {
        return outboxRepository.insertAll(List.of(this)).getFirst();
    }

    List<Object> columns() {
        int openItem = !soldRef.isEmpty() && soldFirst == soldLast ? soldFirst : OutboxRepository.NO_SINGLE_ITEM;
        return List.of(
                partyId,
                subject,
                statements,
                state.name(),
                soldRef,
                soldFirst,
                soldLast,
                openItem,
                createdBy,
                createdAt,
                changedAt);
    }

    public long id() {
        return id;
    }

    /** The party that signs. */
    public PartyId partyId() {
        return new PartyId(partyId);
    }

    /** The kind of decision: "issue", "ship", … */
    public String subject() {
        return subject;
    }

    public State state() {
        return state;
    }

    /** The chain's coded reason, or "" when it was not refused. */
    public String reason() {
        return reason == null ? "" : reason;
    }

    /** What a person can do about a refusal or a missing signature; otherwise "". */
    public String advice(Texts texts) {
        if (reason().isEmpty()) {
            return state == State.HELD ? texts.say("ownkey.held") : "";
        }
        String key = "refusal." + reason();
        return texts.has(key) ? texts.say(key) : texts.say("refusal.other", reason());
    }

    public String detail() {
        return detail == null ? "" : detail;
    }

    /** Height of the block that holds the statements, or 0. */
    public long height() {
        return height;
    }

    public long createdAt() {
        return createdAt;
    }

    String statements() {
        return statements;
    }

    @Nullable
    String batchId() {
        return batchId;
    }

    /** The place of its first statement in the signed batch. */
    int firstEntry() {
        return firstEntry;
    }
}
