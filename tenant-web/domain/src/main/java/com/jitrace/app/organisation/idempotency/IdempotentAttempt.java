package com.jitrace.app.organisation.idempotency;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.DeferredCommit;
import java.time.Clock;
import java.util.Optional;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.hibernate.exception.ConstraintViolationException;

/**
 * The work for a new idempotency key, on one thread. Its change is committed by {@link #finish}, in one transaction with key and answer, so a crash
 * leaves all three or none. Closing it without an answer rolls the change back and leaves the key free, unless a part of the work
 * is committed already.
 */
public final class IdempotentAttempt implements AutoCloseable {
    private static final Logger LOG = Logger.getLogger(IdempotentAttempt.class.getName());

    private final Databases databases;
    private final IdempotentRequest request;
    private final Clock clock;
    private final Runnable onClose;
    private final DeferredCommit commit;
    private final IdempotencyKeyRepository idempotencyKeyRepository;
    private boolean finished;
    private boolean overtaken;
    private boolean lookedUp;

    IdempotentAttempt(
            IdempotencyKeyRepository idempotencyKeyRepository,
            Databases databases,
            IdempotentRequest request,
            Clock clock,
            boolean lookedUp,
            Runnable onClose) {
        this.idempotencyKeyRepository = idempotencyKeyRepository;
        this.databases = databases;
        this.request = request;
        this.clock = clock;
        this.lookedUp = lookedUp;
        this.onClose = onClose;
        this.commit = databases.commitLate(request.organisation(), () -> insert(Optional.empty()));
    }

    /** Commits work, key and answer, unless another request has {@linkplain #wasOvertaken overtaken} this attempt. */
    public void finish(StoredIdempotentAnswer answer) {
        if (finished || (commit.hasNoChanges() ? isRepeat() : overtaken)) {
            return;
        }
        try {
            commit.commit(() -> {
                if (commit.isMarked()) {
                    LOG.log(
                            Level.FINE,
                            "the request with Idempotency-Key {0} needed several transactions",
                            request.key());
                    idempotencyKeyRepository.update(request, answer);
                } else {
                    insert(Optional.of(answer));
                }
            });
            finished = true;
        } catch (ConstraintViolationException e) {
            if (!overtaken) {
                throw e;
            }
        }
    }

    /** Whether an earlier request has this key. An attempt that was {@linkplain IdempotencyKeyService#openUnread opened unread} now looks it up. */
    public boolean isRepeat() {
        if (!lookedUp && !overtaken) {
            lookedUp = true;
            overtaken = databases
                    .readOnly(request.organisation(), () -> idempotencyKeyRepository.find(request))
                    .isPresent();
        }
        return overtaken;
    }

    /** Whether nothing is written yet, so that another thread can store work, key and answer in one transaction. */
    public boolean canBeShared() {
        return commit.hasNoChanges();
    }

    IdempotentRequest request() {
        return request;
    }

    long now() {
        return clock.millis();
    }

    /** Notes that {@link IdempotentAnswerRepository#insertAll} is committed. */
    public void finishedByOther() {
        finished = true;
        lookedUp = true;
        commit.close();
    }

    /** Commits work and key, for an answer that is known only later; {@link #finish} then adds it. */
    public void commitWithoutAnswer() {
        commit.commitEarly();
    }

    /** Rolls back the change that is not committed yet, because the request has failed. */
    public void abandon() {
        commit.close();
        if (!finished && !commit.isMarked()) {
            isRepeat();
        }
    }

    /** Whether another request stored the same key first. This attempt has then changed nothing, and its answer must not be sent. */
    public boolean wasOvertaken() {
        return overtaken;
    }

    private void insert(Optional<StoredIdempotentAnswer> answer) {
        try {
            idempotencyKeyRepository.insert(request, clock.millis(), answer);
        } catch (ConstraintViolationException e) {
            overtaken = true;
            throw e;
        }
    }

    @Override
    public void close() {
        try {
            commit.close();
            if (!finished && commit.isMarked() && !commit.hasCommittedWork()) {
                databases.inTransaction(request.organisation(), () -> {
                    idempotencyKeyRepository.deleteUnanswered(request);
                    return true;
                });
            }
        } finally {
            onClose.run();
        }
    }
}
