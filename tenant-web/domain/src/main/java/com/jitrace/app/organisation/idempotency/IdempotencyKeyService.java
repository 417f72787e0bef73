package com.jitrace.app.organisation.idempotency;

import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Looks up idempotency keys in the organisation's own database, where they are kept for seven days. A key is not reserved before its work, so a crash
 * cannot leave it stuck.
 */
@ApplicationScoped
public class IdempotencyKeyService {
    /** A request of several transactions counts as running for this long after the first one. */
    static final Duration RUNNING_MAX = Duration.ofMinutes(3);

    private final Databases databases;
    private final Clock clock;
    private final IdempotencyKeyRepository idempotencyKeyRepository;

    /** Request hashes by account and key. It only spares this node work: between nodes the table's primary key decides. */
    private final Map<List<String>, String> running = new ConcurrentHashMap<>();

    @Inject
    IdempotencyKeyService(Databases databases, Clock clock, IdempotencyKeyRepository idempotencyKeyRepository) {
        this.databases = databases;
        this.clock = clock;
        this.idempotencyKeyRepository = idempotencyKeyRepository;
    }

    /** The state of the key; for an unused one, an attempt begins on this thread. */
    public IdempotencyKeyState open(IdempotentRequest request) {
        return open(request, true);
    }

    /**
     * The same without a query, for frequent work that has no effect outside its transaction. A key that is stored already then counts as unused,
     * until the table refuses it or the work asks {@link IdempotentAttempt#isRepeat}.
     */
    public IdempotencyKeyState openUnread(IdempotentRequest request) {
        return open(request, false);
    }

    /** What is stored under the key of an attempt that was overtaken. */
    public IdempotencyKeyState stored(IdempotentRequest request) {
        return find(request).orElseGet(IdempotencyKeyState.InProgress::new);
    }

    private IdempotencyKeyState open(IdempotentRequest request, boolean lookUp) {

        List<String> id = List.of(request.accountId(), request.key());
        String runningHash = running.putIfAbsent(id, request.hash());
        if (runningHash != null) {
            return runningHash.equals(request.hash()) ? stored(request) : new IdempotencyKeyState.Conflict();
        }
        boolean begun = false;
        try {
            Optional<IdempotencyKeyState> known = lookUp ? find(request) : Optional.empty();
            begun = known.isEmpty();
            return known.orElseGet(() -> new IdempotencyKeyState.Unused(new IdempotentAttempt(
                    idempotencyKeyRepository, databases, request, clock, lookUp, () -> running.remove(id))));
        } finally {
            if (!begun) {
                running.remove(id);
            }
        }
    }

    private Optional<IdempotencyKeyState> find(IdempotentRequest request) {
        return databases
                .readOnly(request.organisation(), () -> idempotencyKeyRepository.find(request))
                .map(row -> state(request, row));
    }

    private IdempotencyKeyState state(IdempotentRequest request, IdempotencyKeyRepository.Row row) {
        if (!row.hash().equals(request.hash())) {
            return new IdempotencyKeyState.Conflict();
        } else if (row.answer().isPresent()) {
            return new IdempotencyKeyState.Answered(row.answer().get());
        }
        return clock.millis() - row.createdAt() < RUNNING_MAX.toMillis()
                ? new IdempotencyKeyState.InProgress()
                : new IdempotencyKeyState.Interrupted();
    }
}
