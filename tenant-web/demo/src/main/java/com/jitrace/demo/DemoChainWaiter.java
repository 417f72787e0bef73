package com.jitrace.demo;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.outbox.OutboxMessage;
import com.jitrace.chain.gateway.ChainGateway;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.function.BooleanSupplier;

/** Lets the demo wait for the chain. */
@ApplicationScoped
class DemoChainWaiter implements DemoGoodsJourney.ChainWait {
    private static final long FINAL_MILLIS_MAX = 60_000;
    private static final long ASK_AGAIN_MILLIS = 100;

    private final Outbox outbox;
    private final ChainGateway chain;
    private final Clock clock;

    @Inject
    DemoChainWaiter(Outbox outbox, ChainGateway chain, Clock clock) {
        this.outbox = outbox;
        this.chain = chain;
        this.clock = clock;
    }

    String origin() {
        return chain.genesis().origin();
    }

    /** Validators in other processes may still be starting. */
    void untilOpen() {
        until(() -> chain.standstill().isEmpty());
    }

    @Override
    public void untilFinal(OrganisationId organisation, long row) {
        until(() -> isFinal(organisation, row));
    }

    private boolean isFinal(OrganisationId organisation, long row) {
        OutboxMessage stored = outbox.find(organisation, row).orElseThrow();
        if (stored.state() == OutboxMessage.State.REFUSED) {
            throw new IllegalStateException(
                    "the chain refused " + stored.subject() + ": " + stored.reason() + " " + stored.detail());
        }
        return stored.state() == OutboxMessage.State.FINAL;
    }

    @Override
    public void until(BooleanSupplier done) {
        long deadline = clock.millis() + FINAL_MILLIS_MAX;
        while (!done.getAsBoolean()) {
            if (clock.millis() > deadline) {
                throw new IllegalStateException("the demo was not seeded in time");
            }
            try {
                chain.awaitBlockAfter(chain.head().height(), ASK_AGAIN_MILLIS);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("stopped while seeding", e);
            }
        }
    }
}
