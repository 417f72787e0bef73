package com.jitrace.app.organisation.approval;

import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.Json;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A request that needs a second person: waiting → approved or declined. */
@Entity
@Table(name = "approval_request")
public class ApprovalRequest {
    /** Optional field of a content: objections to the request. */
    public static final String WRONG = "wrong";

    public enum State {
        WAITING,
        APPROVED,
        DECLINED
    }

    @Id
    private String id;

    private String kind;
    private String subject;
    private String content;
    private String askedBy;
    private String askedByName;
    private long askedAt;

    @Enumerated(EnumType.STRING)
    private State state;

    private @Nullable String decidedBy;
    private @Nullable String decidedByName;
    private long decidedAt;
    private @Nullable String outcome;

    @SuppressWarnings("NullAway.Init")
    protected ApprovalRequest() {}

    ApprovalRequest(String id, SignedInUser who, ApprovalRequestContent question, long now) {
        this.id = id;
        this.kind = question.kind();
        this.subject = question.subject();
        this.content = question.content().toString();
        this.askedBy = who.accountId();
        this.askedByName = who.displayName();
        this.askedAt = now;
        this.state = State.WAITING;
    }

    /** 32 hex digits, random. */
    public String id() {
        return id;
    }

    /** Kind of the {@link ApprovalHandler} that executes it. */
    public String kind() {
        return kind;
    }

    /** What it is about, for example the reference of a batch. */
    public String subject() {
        return subject;
    }

    public CanonicalJson content() {
        return CanonicalJson.parse(content.getBytes(StandardCharsets.UTF_8));
    }

    /** Key of the text that says what is asked. A request that says what is {@link #WRONG} has a text of its own, with one more argument. */
    public String textKey() {
        return "approval.what." + kind + (content().optionalText(WRONG).isPresent() ? ".wrong" : "");
    }

    /**
     * The arguments of the text of {@link #textKey}: {0} is the subject, {1}… are the content's texts and numbers in the order of their
     * names.
     */
    public Object[] words() {
        List<Object> words = new ArrayList<>(List.of(subject));
        for (Json value : content().fields().values()) {
            if (value instanceof Json.Text text) {
                words.add(text.value());
            } else if (value instanceof Json.Whole whole) {
                words.add(whole.value());
            }
        }
        return words.toArray();
    }

    public boolean isAskedBy(SignedInUser who) {
        return askedBy.equals(who.accountId());
    }

    /** Account of the user who made the request. */
    public String askedBy() {
        return askedBy;
    }

    public String askedByName() {
        return askedByName;
    }

    public long askedAt() {
        return askedAt;
    }

    public State state() {
        return state;
    }

    public boolean isWaiting() {
        return state == State.WAITING;
    }

    /** Name of the user who decided, or "". */
    public String decidedByName() {
        return decidedByName == null ? "" : decidedByName;
    }

    public long decidedAt() {
        return decidedAt;
    }

    /** The result: {@code job:<id>} or {@code submission:<n>}; "" while it waits and when it was declined. */
    public String outcome() {
        return outcome == null ? "" : outcome;
    }

    void decided(SignedInUser who, State as, String cameOfIt, long now) {
        if (state != State.WAITING || isAskedBy(who)) {
            throw new IllegalStateException("request " + id + " is " + state + "; it is not for " + who.accountId());
        }
        end(who, as, cameOfIt, now);
    }

    void approvedAlone(SignedInUser who, String cameOfIt, long now) {
        end(who, State.APPROVED, cameOfIt, now);
    }

    private void end(SignedInUser who, State as, String cameOfIt, long now) {
        state = as;
        decidedBy = who.accountId();
        decidedByName = who.displayName();
        decidedAt = now;
        outcome = cameOfIt.isEmpty() ? null : cameOfIt;
    }
}
