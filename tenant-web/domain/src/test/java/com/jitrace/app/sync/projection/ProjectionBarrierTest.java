package com.jitrace.app.sync.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.routing.EntryRecipientRepository;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.launcher.process.DeadlinePoller;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** A call that waits although it should not runs into the timeout. */
@Timeout(120)
class ProjectionBarrierTest {
    private static final OrganisationId SHOP = new OrganisationId("a".repeat(32));
    private static final OrganisationId OTHER = new OrganisationId("b".repeat(32));

    private final ProjectionBarrier barrier = new ProjectionBarrier();

    @Test
    void aRequestWaitsForItsBlockAndNotForLaterOnes() throws InterruptedException {
        Thread request = waiting(1);
        shipToShop(1);
        shipToShop(2);
        barrier.followed(SHOP, 1);
        request.join();

        Thread next = waiting(2);
        barrier.followed(SHOP, 2);
        next.join();
    }

    @Test
    void aSlowReadModelDelaysNobodyElseAndItsOwnRequestsOnce() throws InterruptedException {
        shipToShop(1);
        pass(OTHER, 1);
        barrier.await(SHOP, 1, Duration.ofMillis(1));
        shipToShop(2);
        pass(SHOP, 2);

        barrier.followed(SHOP, 2);
        shipToShop(3);
        Thread request = waiting(3);
        barrier.stalled(SHOP);
        request.join();
    }

    @Test
    void aNodeThatIsCutOffWaitsOnce() throws InterruptedException {
        barrier.await(SHOP, 5, Duration.ofMillis(1));
        pass(OTHER, 6);

        barrier.routed(6, Map.of());
        Thread request = waiting(7);
        barrier.routed(7, Map.of());
        request.join();
    }

    @Test
    void onlyANodeThatMayLackBlocksAsksTheDatabase() throws InterruptedException {
        TestApplication application = TestApplication.running();
        OrganisationId brand = TestOrganisation.brand(application, "Two nodes").id();
        long head = application.the(ChainGateway.class).head().height();
        barrier.routed(head - 1, Map.of());
        ProjectionWaiter projectionWaiter = new ProjectionWaiter(
                barrier,
                new SlowNode(head - 1, head).gateway(),
                () -> false,
                application.the(Databases.class),
                TestApplication.running().the(CodeBatchIssuerRepository.class));

        assertThat(projectionWaiter.finalHeight()).isEqualTo(head);
        assertThat(application
                        .count(() -> application.the(ProjectionWaiter.class).await(brand))
                        .statements())
                .isEqualTo(application.count(() -> {}).statements());
    }

    @Test
    void aRequestLearnsWhetherItsBlockWasRoutedInTime() throws Exception {
        assertThat(barrier.awaitRouting(1, Duration.ofMillis(1))).isFalse();
        barrier.routed(1, Map.of());

        FutureTask<Boolean> routed = new FutureTask<>(() -> barrier.awaitRouting(2, Duration.ofHours(1)));
        Thread request = Thread.ofPlatform().daemon().start(routed);
        DeadlinePoller.await(
                Duration.ofMinutes(1), () -> routed.isDone() || request.getState() == Thread.State.TIMED_WAITING);
        barrier.routed(2, Map.of());

        assertThat(routed.get()).isTrue();
    }

    private void shipToShop(long height) {
        barrier.routed(height, Map.of(SHOP, new EntryRecipientRepository.Share(height, true)));
    }

    private void pass(OrganisationId organisation, long height) {
        assertThatNoException().isThrownBy(() -> barrier.await(organisation, height, Duration.ofHours(1)));
    }

    private Thread waiting(long height) {
        Thread request = Thread.ofPlatform().daemon().start(() -> pass(SHOP, height));
        DeadlinePoller.await(
                Duration.ofMinutes(1), () -> !request.isAlive() || request.getState() == Thread.State.TIMED_WAITING);
        assertThat(request.isAlive()).as("waits for block %d", height).isTrue();
        return request;
    }
}
