package com.jitrace.app.supply.quality;

import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.supply.hold.PartHold;
import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Table;
import java.io.Serializable;
import java.util.List;

/** A step in the handling of a notice, with its author and time; it never changes. */
@Entity
@Table(name = "quality_notice_step")
public class NoticeHandlingStep {
    /** The notice and the number of the step within it, from 1. */
    @Embeddable
    public record Id(String noticeId, int place) implements Serializable {}

    @EmbeddedId
    private Id id;

    @Enumerated(EnumType.STRING)
    private QualityNotice.State state;

    private String byAccount;
    private String byName;
    private long doneAt;
    private String words;
    private String outcome;

    @SuppressWarnings("NullAway.Init")
    protected NoticeHandlingStep() {}

    NoticeHandlingStep(
            Id id, QualityNotice.State state, SignedInUser by, long now, String words, List<String> outcome) {
        this.id = id;
        this.state = state;
        this.byAccount = by.accountId();
        this.byName = by.displayName();
        this.doneAt = now;
        this.words = words;
        this.outcome = String.join(" ", outcome);
    }

    /** The lifting of the notice's last hold. */
    NoticeHandlingStep(Id id, PartHold lifted) {
        this.id = id;
        this.state = QualityNotice.State.OPEN;
        this.byAccount = "";
        this.byName = lifted.liftedByName();
        this.doneAt = lifted.liftedAt();
        this.words = lifted.liftedWords();
        this.outcome = "";
    }

    /** The step: HELD, RECALL_ASKED or CLOSED, or OPEN for a lifted hold. */
    public QualityNotice.State state() {
        return state;
    }

    public String byName() {
        return byName;
    }

    /** Milliseconds since 1970, UTC. */
    public long doneAt() {
        return doneAt;
    }

    public String words() {
        return words;
    }

    /** Ids of the holds or of the approval requests that the step created. */
    public List<String> outcome() {
        return outcome.isEmpty() ? List.of() : List.of(outcome.split(" "));
    }
}
