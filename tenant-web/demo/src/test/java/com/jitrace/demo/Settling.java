package com.jitrace.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.outbox.Outbox;
import com.jitrace.app.sync.outbox.OutboxMessage;
import com.jitrace.app.testing.TestApplication;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** Lets the demo wait for the chain of the test application. */
final class Settling implements DemoGoodsJourney.ChainWait {
    @Override
    public void untilFinal(OrganisationId organisation, long row) {
        until(() -> TestApplication.running()
                        .the(Outbox.class)
                        .find(organisation, row)
                        .orElseThrow()
                        .state()
                == OutboxMessage.State.FINAL);
    }

    /** On another thread, as in the product: jobs must not change the user of the demo's request. */
    @Override
    public void until(BooleanSupplier done) {
        CompletableFuture.runAsync(TestApplication.running()::settleAndPublish).join();
        assertThat(done.getAsBoolean()).isTrue();
    }
}
