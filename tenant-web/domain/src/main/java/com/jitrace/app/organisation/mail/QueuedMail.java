package com.jitrace.app.organisation.mail;

import com.jitrace.app.organisation.background.Backoff;
import com.jitrace.app.organisation.key.SecretSealer;
import com.jitrace.app.text.Language;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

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
    private String address;

    private String language;

    private String kind;
    private String content;

    @Enumerated(EnumType.STRING)
    private State state = State.WAITING;

    private int attempts;
    private String fault = "";
    private long createdAt;
    private long dueAt;

    @SuppressWarnings("NullAway.Init")
    protected QueuedMail() {}

    QueuedMail(String id, String organisationId, MailContent letter, SecretSealer secretSealer, long now) {
        this.id = id;
        this.organisationId = organisationId;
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

    /** No other web node takes it until then. */
    void attemptUntil(long time) {
        attempts++;
        dueAt = time;
    }

    void end(State as) {
        state = as;
        content = "";
        fault = "";
    }

    void failed(String why, boolean forGood, long now) {
        if (forGood || now - createdAt >= TRIED_FOR.toMillis()) {
            end(State.BOUNCED);
        }
        fault = why.substring(0, Math.min(why.length(), FAULT_CHARACTERS_MAX));
        dueAt = BACKOFF.retryAt(now, attempts - 1);
    }
}
