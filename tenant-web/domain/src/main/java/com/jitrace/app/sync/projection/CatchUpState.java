package com.jitrace.app.sync.projection;

import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.chain.gateway.ChainNetworkStatus;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Whether this node has fetched, since its start, the blocks that the databases know from other nodes. Until then it would answer from an old
 * state. A node that falls behind later still answers, and says that its records are old.
 */
@ApplicationScoped
public class CatchUpState {
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final Duration TELLS_EVERY = Duration.ofSeconds(5);
    private static final long LOOK_MILLIS = 100;

    /** On a busy chain the databases are always a little ahead. */
    private static final long BEHIND_MILLIS_MAX = 500;

    private final ChainGateway chain;
    private final LongSupplier seen;
    private final Duration patience;
    private volatile boolean done;

    @Inject
    CatchUpState(ChainGateway chain, CodeBatchIssuerRepository codeBatchIssuerRepository) {
        this(chain, codeBatchIssuerRepository::height, PATIENCE);
    }

    /** @param seen the height of the last block that the databases hold */
    CatchUpState(ChainGateway chain, LongSupplier seen, Duration patience) {
        this.chain = chain;
        this.seen = seen;
        this.patience = patience;
    }

    /**
     * Returns when the node has caught up and hears a quorum, however long the blocks take. Returns too when it has halted, or when no missing
     * block came for ten seconds.
     *
     * @param progress gets a line every few seconds
     */
    public void await(Consumer<String> progress) throws InterruptedException {
        long height = chain.head().height();
        long grown = System.nanoTime();
        long told = grown - TELLS_EVERY.toNanos();
        while (!(reached() && chain.standstill().isEmpty())
                && chain.head().haltReason().isEmpty()) {
            long now = System.nanoTime();
            if (!done && chain.head().height() > height) {
                height = chain.head().height();
                grown = now;
                if (now - told >= TELLS_EVERY.toNanos()) {
                    told = now;
                    progress.accept(progress(height));
                }
            }
            if (now - grown >= patience.toNanos()) {
                return;
            }
            Thread.sleep(LOOK_MILLIS);
        }
    }

    /** Why the node is of no use yet. One that has blocks and hears nobody with newer ones is of use: old records are better than none. */
    public Optional<String> lack() throws InterruptedException {
        if (reached()) {
            return Optional.empty();
        }
        ChainNetworkStatus network = chain.network();
        if (somebodyIsAhead(network)) {
            return Optional.of(progress(network.height()));
        }
        return network.height() > 0
                ? Optional.empty()
                : Optional.of("none yet, and the databases have seen " + seen.getAsLong()
                        + ": start a validator, and check that both know each other by chain.jar peer");
    }

    private boolean reached() throws InterruptedException {
        if (!done && chain.awaitBlockAfter(seen.getAsLong() - 1, BEHIND_MILLIS_MAX)) {
            done = true;
        }
        return done;
    }

    /** To a node that is far behind, validators who came later look like followers. */
    private static boolean somebodyIsAhead(ChainNetworkStatus network) {
        return network.validators().stream()
                        .anyMatch(one -> one.heard() && one.height().orElse(0L) > network.height())
                || network.followers().stream().anyMatch(one -> one.height() > network.height());
    }

    /** The launcher reads this line, and waits while it changes. */
    private String progress(long height) {
        return "catching up: block " + height + " of " + seen.getAsLong();
    }
}
