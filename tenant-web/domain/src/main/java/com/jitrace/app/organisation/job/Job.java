package com.jitrace.app.organisation.job;

import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.background.WorkLease;
import com.jitrace.app.organisation.tenancy.WebNode;
import com.jitrace.chain.entry.CanonicalJson;
import jakarta.persistence.AttributeOverride;
import jakarta.persistence.Column;
import jakarta.persistence.Embedded;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A job: waiting → running → done, failed or cancelled. The node that runs it has a lease; when the lease has expired, the job waits again. Each
 * start has a number, so that a node which lost its lease cannot write into a later start.
 */
@Entity
@Table(name = "job")
public class Job {
    public enum State {
        WAITING,
        RUNNING,
        DONE,
        FAILED,
        CANCELLED
    }

    private static final int ARGUMENT_CHARACTERS_MAX = 200;

    @Id
    private String id;

    private String kind;
    private String subject;
    private String parameters;

    @Enumerated(EnumType.STRING)
    private State state;

    private boolean cancelAsked;
    private long done;
    private long total;
    private boolean small;
    private int starts;
    private @Nullable String reason;
    private @Nullable String argument;
    private @Nullable String outcome;
    private @Nullable String resultFile;
    private @Nullable String resultName;
    private @Nullable String resultType;
    private long resultRows;
    private long resultBytes;
    private @Nullable String resultSha256;
    private boolean resultSecret;
    private long resultUntil;
    private String createdBy;
    private String createdByName;
    private long createdAt;
    private long startedAt;
    private long endedAt;

    @Embedded
    @AttributeOverride(name = "holder", column = @Column(name = "lease_holder"))
    @AttributeOverride(name = "until", column = @Column(name = "lease_until"))
    private WorkLease lease = new WorkLease();

    @SuppressWarnings("NullAway.Init")
    protected Job() {}

    Job(String id, SignedInUser who, JobRequest order, long now) {
        this.id = id;
        this.kind = order.kind();
        this.subject = order.subject();
        this.parameters = order.parameters().toString();
        this.total = order.total();
        this.state = State.WAITING;
        this.createdBy = who.accountId();
        this.createdByName = who.displayName();
        this.createdAt = now;
    }

    /** 32 hex digits, random. */
    public String id() {
        return id;
    }

    public String kind() {
        return kind;
    }

    /** What it is about, for example the reference of a batch. */
    public String subject() {
        return subject;
    }

    public CanonicalJson parameters() {
        return CanonicalJson.parse(parameters.getBytes(StandardCharsets.UTF_8));
    }

    public State state() {
        return state;
    }

    public boolean isOver() {
        return state != State.WAITING && state != State.RUNNING;
    }

    /** Whether a user has cancelled it; it may still be running. */
    public boolean isCancelAsked() {
        return cancelAsked;
    }

    /** Steps done of {@link #total()}. */
    public long done() {
        return done;
    }

    public long total() {
        return total;
    }

    /** Key of the text that says why it failed, or "". */
    public String reason() {
        return reason == null ? "" : reason;
    }

    /** The argument of that text; for an unexpected failure, the reference under which it is in the log. */
    public String argument() {
        return argument == null ? "" : argument;
    }

    /** A reference to the result, or "". */
    public String outcome() {
        return outcome == null ? "" : outcome;
    }

    /** The result file, until it is deleted. */
    public Optional<Result> result() {
        return state == State.DONE && resultFile != null && resultName != null
                ? Optional.of(new Result(
                        resultName,
                        resultType == null ? "" : resultType,
                        resultRows,
                        resultBytes,
                        resultSha256 == null ? "" : resultSha256,
                        resultSecret,
                        resultUntil))
                : Optional.empty();
    }

    /**
     * A result file.
     *
     * @param secret whether only the use case that made it may give it out
     * @param until when it is deleted, milliseconds since 1970, UTC
     */
    public record Result(String name, String type, long rows, long bytes, String sha256, boolean secret, long until) {}

    public boolean isResultFor(SignedInUser who) {
        return createdBy.equals(who.accountId())
                || parameters().get(JobRequest.PERSONAL).isEmpty();
    }

    public String createdBy() {
        return createdBy;
    }

    public String createdByName() {
        return createdByName;
    }

    public long createdAt() {
        return createdAt;
    }

    /** Time of the last start, or 0. */
    public long startedAt() {
        return startedAt;
    }

    /** Time of the end, or 0. */
    public long endedAt() {
        return endedAt;
    }

    /** Lets it run in the lane for small jobs too. */
    void markSmall() {
        small = true;
    }

    boolean isSmall() {
        return small;
    }

    int starts() {
        return starts;
    }

    /** Name of the file in the organisation's folder, chosen at the start of the job; null when there is none. */
    @Nullable
    String resultFile() {
        return resultFile;
    }

    void started(String file, long now) {
        state = State.RUNNING;
        starts++;
        done = 0;
        resultFile = file;
        startedAt = now;
    }

    void leasedBy(WebNode node, long until) {
        lease.take(node, until);
    }

    /** Whether this row is still at the given start of the job, so that no other node has taken it over. */
    boolean isStartOf(Job run) {
        return state == State.RUNNING && starts == run.starts;
    }

    /** Whether it counts as running although no node works on it: its lease is over, or this node held the lease before its own restart. */
    boolean isLeft(WebNode asked, boolean justStarted, long now, Set<String> silentNodes) {
        return state == State.RUNNING && (lease.isOver(now, silentNodes) || (justStarted && lease.isOf(asked)));
    }

    void waitsAgain() {
        state = State.WAITING;
        lease.giveBack();
    }

    void progressed(long newDone, long newTotal) {
        done = newDone;
        total = newTotal;
    }

    void askToCancel() {
        cancelAsked = true;
    }

    void cancelled(long now) {
        cancelAsked = true;
        over(State.CANCELLED, now);
    }

    void failed(String why, String with, long now) {
        reason = why;
        argument = with.substring(0, Math.min(with.length(), ARGUMENT_CHARACTERS_MAX));
        over(State.FAILED, now);
    }

    void finished(JobResult.Finished ending, long now, long keptUntil) {
        outcome = ending.outcome().isEmpty() ? null : ending.outcome();
        done = total;
        over(State.DONE, now);
        if (ending.file().isEmpty()) {
            resultFile = null;
            return;
        }
        JobResult.ResultFile file = ending.file().get();
        resultName = file.name();
        resultType = file.type();
        resultRows = file.rows();
        resultBytes = file.bytes();
        resultSha256 = file.sha256();
        resultSecret = file.secret();
        resultUntil = keptUntil;
    }

    /** Its file was deleted. */
    void emptied() {
        resultFile = null;
        resultUntil = 0;
    }

    private void over(State as, long now) {
        state = as;
        endedAt = now;
        lease.giveBack();
    }
}
