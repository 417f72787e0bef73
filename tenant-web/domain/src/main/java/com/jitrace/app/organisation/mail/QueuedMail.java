package com.jitrace.app.organisation.mail;

import com.jitrace.app.organisation.background.Backoff;
import com.jitrace.app.organisation.key.SecretSealer;
import com.jitrace.app.organisation.tenancy.WebNode;
import com.jitrace.app.text.Language;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A letter in the queue, as a row of the control database: waiting → sent or bounced; or held for the daily letter → merged into it. */
@Entity
@Table(name = "queued_mail")
public class QueuedMail {
    public enum State {
        HELD,
        MERGED,
        WAITING,
        SENT,
        BOUNCED
    }

    static final Duration TRIED_FOR = Duration.ofDays(28);
    private static final Backoff BACKOFF = Backoff.of("PT1M", "PT4M", "PT9M", "PT16M", "PT25M", "PT30M");
    private static final int FAULT_CHARACTERS_MAX = 200;
    private static final String SEALED_AS = "letter";

    /** No paragraph has a control character. */
    private static final String BEFORE_ATTACHMENT = "\f";

    @Id
    private String id;

    private String organisationId;

    /** The organisation whose share of the rate it uses. */
    private String senderId;

    @Enumerated(EnumType.STRING)
    private MailLane lane;

    private String address;

    private String language;

    private String kind;
    private String content;

    @Enumerated(EnumType.STRING)
    private State state = State.WAITING;

    private int attempts;
    private String fault = "";
    private long createdAt;
    private long triedAt;

    /** For a letter that was given up, the time of that. */
    private long dueAt;

    /** The web node that is sending it. */
    @SuppressWarnings("UnusedVariable") // queries read it
    private @Nullable String leaseHolder;

    @SuppressWarnings("NullAway.Init")
    protected QueuedMail() {}

    QueuedMail(
            String id,
            String organisationId,
            String senderId,
            MailLane lane,
            MailContent letter,
            SecretSealer secretSealer,
            long now) {
        this.id = id;
        this.organisationId = organisationId;
        this.senderId = senderId;
        this.lane = lane;
        this.address = letter.to().address();
        this.language = letter.to().language().stored();
        this.kind = letter.kind();
        this.content = secretSealer.seal(
                SEALED_AS,
                address,
                letter.link() + "\n" + String.join("\n", letter.paragraphs())
                        + letter.attachment()
                                .map(pdf -> BEFORE_ATTACHMENT + pdf.name() + BEFORE_ATTACHMENT + pdf.base64())
                                .orElse(""));
        this.createdAt = now;
        this.dueAt = now;
    }

    MailContent letter(SecretSealer secretSealer) {
        String[] parts = secretSealer.open(SEALED_AS, address, content).split(BEFORE_ATTACHMENT, -1);
        List<String> lines = parts[0].lines().toList();
        return new MailContent(
                new MailRecipient(address, Language.ofStored(language)),
                kind,
                lines.getFirst(),
                lines.subList(1, lines.size()),
                parts.length > 1 ? Optional.of(new MailContent.Pdf(parts[1], parts[2])) : Optional.empty());
    }

    String id() {
        return id;
    }

    String organisationId() {
        return organisationId;
    }

    String senderId() {
        return senderId;
    }

    MailLane lane() {
        return lane;
    }

    long triedAt() {
        return triedAt;
    }

    public String address() {
        return address;
    }

    public String kind() {
        return kind;
    }

    public boolean isBounced() {
        return state == State.BOUNCED;
    }

    /** What the mail server answered to the last attempt, or "". */
    public String fault() {
        return fault;
    }

    public long createdAt() {
        return createdAt;
    }

    void holdUntil(long time) {
        state = State.HELD;
        dueAt = time;
    }

    /** No other web node takes it until the given time, unless this one falls silent. */
    void attempt(WebNode node, long now, long until) {
        leaseHolder = node.id();
        attempts++;
        triedAt = now;
        dueAt = until;
    }

    /** The provider counts it from some moment before this one, so the rate counts it from now. */
    void sent(long now) {
        end(State.SENT);
        triedAt = now;
    }

    void end(State as) {
        leaseHolder = null;
        state = as;
        content = "";
        fault = "";
    }

    void failed(MailFault failure, long now) {
        leaseHolder = null;
        triedAt = now;
        dueAt = BACKOFF.retryAt(now, attempts - 1);
        fault = failure.answer().substring(0, Math.min(failure.answer().length(), FAULT_CHARACTERS_MAX));
        if (failure.kind() == MailFault.Kind.LETTER) {
            giveUp(now);
        }
    }

    void giveUp(long now) {
        state = State.BOUNCED;
        content = "";
        dueAt = now;
        if (fault.isEmpty()) {
            fault = "not sent within " + TRIED_FOR.toDays() + " days";
        }
    }
}
