package com.jitrace.app.sync.chainstatus;

import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.gateway.ChainStandstill;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * Refuses new decisions while the network certifies no blocks, so that a user is not told "accepted" about a decision that may wait for an unknown
 * time. Decisions that were accepted earlier wait in their outbox.
 */
@ApplicationScoped
public class ChainAvailability {
    /**
     * How long an answer of the node is reused. Asking takes a lock of the node, so it is asked at most this often, however many pages are
     * requested.
     */
    static final long LOOK_MILLIS = 500;

    private record Look(Optional<ChainStandstill> found, long until) {}

    private final ChainGateway chain;
    private final Clock clock;
    private final AtomicBoolean looking = new AtomicBoolean();
    private volatile Look last = new Look(Optional.empty(), Long.MIN_VALUE);

    @Inject
    ChainAvailability(ChainGateway chain, Clock clock) {
        this.chain = chain;
        this.clock = clock;
    }

    /** Why new decisions are refused at the moment; empty while they are accepted. */
    public Optional<ChainStandstill> standstill() {
        // one thread asks the node, the others use the last answer
        if (clock.millis() >= last.until() && looking.compareAndSet(false, true)) {
            try {
                Optional<ChainStandstill> found = chain.standstill();
                last = new Look(found, clock.millis() + LOOK_MILLIS);
            } finally {
                looking.set(false);
            }
        }
        return last.found();
    }

    /** Throws {@link ChainUnavailableException} while new decisions are refused. It never refuses because of an old answer. */
    public void mustBeOpen() {
        standstill().flatMap(old -> chain.standstill()).ifPresent(why -> {
            throw new ChainUnavailableException(why);
        });
    }
}
