package com.jitrace.app.goods.delivery;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.text.ItemNumberRange;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.Optional;

/**
 * A receiver's report that pieces came damaged or did not come. Sender and receiver each have a copy in their own database; where the pieces are now
 * follows from their read models ({@link ReportedPieceState}).
 */
@Entity
@Table(name = "delivery_report")
class DamagedOrMissingGoodsReport {
    enum Kind {
        MISSING,
        DAMAGED
    }

    /**
     * What the report is about.
     *
     * @param held for missing pieces: whether the receiver has them according to the record, because it received the unit that should contain them
     */
    record Subject(Kind kind, PartyId sender, PartyId receiver, ItemNumberRange pieces, boolean held) {
        /** Both as one, if the next says the same of the pieces that follow. */
        Optional<Subject> and(Subject next) {
            boolean goesOn = kind == next.kind
                    && held == next.held
                    && sender.equals(next.sender)
                    && receiver.equals(next.receiver)
                    && pieces.ref().equals(next.pieces.ref())
                    && pieces.last() + 1 == next.pieces.first();
            return goesOn
                    ? Optional.of(new Subject(
                            kind,
                            sender,
                            receiver,
                            new ItemNumberRange(pieces.ref(), pieces.first(), next.pieces.last()),
                            held))
                    : Optional.empty();
        }
    }

    @Id
    private String id;

    private String kind;
    private boolean byUs;
    private String sender;
    private String receiver;
    private String ref;
    private int firstIndex;
    private int lastIndex;
    private boolean held;
    private boolean askedBack;
    private String ended;
    private long outboxId;
    private long reportedAt;
    private long changedAt;

    @SuppressWarnings("NullAway.Init")
    protected DamagedOrMissingGoodsReport() {}

    /**
     * The receiver's copy.
     *
     * @param outboxId the receipt with which the pieces came in, or 0
     */
    DamagedOrMissingGoodsReport(String id, Subject subject, long outboxId, long now) {
        this.id = id;
        this.kind = subject.kind().name();
        this.sender = subject.sender().value();
        this.receiver = subject.receiver().value();
        this.ref = subject.pieces().ref().value();
        this.firstIndex = subject.pieces().first();
        this.lastIndex = subject.pieces().last();
        this.held = subject.held();
        this.ended = "";
        this.outboxId = outboxId;
        this.reportedAt = now;
        this.changedAt = now;
    }

    /** The copy for the sender's database. */
    DamagedOrMissingGoodsReport forSender() {
        DamagedOrMissingGoodsReport copy = new DamagedOrMissingGoodsReport(id, subject(), 0, reportedAt);
        copy.byUs = true;
        return copy;
    }

    /** Takes over what only the other side can know: that the sender wants the pieces back, or how the case ended at the receiver. */
    void learn(DamagedOrMissingGoodsReport others) {
        askedBack = askedBack || others.askedBack;
        ended = ended.isEmpty() ? others.ended : ended;
    }

    String id() {
        return id;
    }

    /** Whether this organisation is the sender; otherwise it is the receiver. */
    boolean isByUs() {
        return byUs;
    }

    Subject subject() {
        return new Subject(
                Kind.valueOf(kind),
                new PartyId(sender),
                new PartyId(receiver),
                new ItemNumberRange(new BatchRef(ref), firstIndex, lastIndex),
                held);
    }

    /** Party id of the other side. */
    PartyId partner() {
        return new PartyId(byUs ? receiver : sender);
    }

    boolean isAskedBack() {
        return askedBack;
    }

    /** Name of the {@link ReportedPieceState} in which the case ended, or "" while it is open. */
    String ended() {
        return ended;
    }

    long outboxId() {
        return outboxId;
    }

    /** Milliseconds since 1970, UTC. */
    long reportedAt() {
        return reportedAt;
    }

    void decided(long outboxRow) {
        outboxId = outboxRow;
    }

    void askBack(long now) {
        askedBack = true;
        changed(now);
    }

    void end(ReportedPieceState state, long now) {
        ended = state.name();
        changed(now);
    }

    /** Its newest change, for the event log. */
    DeliveryReportChangedEvent change() {
        return new DeliveryReportChangedEvent(id, changedAt);
    }

    /** Each change has a later time, even within the same millisecond, because the time is part of its event's key. */
    private void changed(long now) {
        changedAt = Math.max(now, changedAt + 1);
    }
}
