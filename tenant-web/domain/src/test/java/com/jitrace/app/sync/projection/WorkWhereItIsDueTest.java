package com.jitrace.app.sync.projection;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.SellGoodsCommand;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.outbox.OutboxSender;
import com.jitrace.app.sync.readmodel.ReadModelCursor;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.chain.gateway.ChainGateway;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A block costs nothing in the database of an organisation that it does not concern. */
class WorkWhereItIsDueTest {
    private final TestApplication application = TestApplication.running();
    private final Databases databases = application.the(Databases.class);
    private final Projector projector = application.the(Projector.class);
    private final TestChannel channel = TestChannel.of("Routed");

    @Test
    void aSaleTakesTheSameStatementsWithMoreOrganisations() {
        channel.ship(channel.items(0, 19));
        channel.receive(channel.items(0, 19));
        statementsToProjectTheSaleOf(3);
        long before = statementsToProjectTheSaleOf(7);
        List<OrganisationId> others = List.of(
                TestChannel.authorised("Idle").id(),
                TestChannel.authorised("Also idle").id(),
                TestOrganisation.brand(application, "Stranger").id());
        List<Long> heights = others.stream().map(this::height).toList();

        assertThat(statementsToProjectTheSaleOf(11)).isEqualTo(before);
        assertThat(others).map(this::height).isEqualTo(heights);
        assertThat(height(channel.brand().id())).isEqualTo(head());
        assertThat(height(channel.shop().id())).isEqualTo(head());
    }

    @Test
    void anIdleReadModelIsCompleteUpToTheNewestBlock() {
        OrganisationId idle = TestChannel.authorised("Resting").id();
        channel.ship(channel.items(0, 0));

        ProjectionProgress.Progress progress =
                application.the(ProjectionProgress.class).of(idle);
        assertThat(cursor(idle).height()).isLessThan(head());
        assertThat(progress.completeAt(cursor(idle)).height()).isEqualTo(head());
    }

    @Test
    void aNewOrganisationDoesNotReadTheChain() {
        OrganisationId early = TestChannel.authorised("Early").id();
        long before = application.count(() -> projector.rebuild(early)).statements();
        for (int item = 0; item < 5; item++) {
            channel.ship(channel.items(item, item));
        }

        OrganisationId late = TestChannel.authorised("Late").id();
        assertThat(application.count(() -> projector.rebuild(late)).statements())
                .isEqualTo(before);
    }

    private long statementsToProjectTheSaleOf(int item) {
        // UnfinishedWorkTracker renews its marks from time to time; after this pause it does so for each sale
        application.clock().move(Duration.ofMinutes(1));
        channel.asShop(() -> application
                .the(MovementService.class)
                .record(new SellGoodsCommand(channel.items(item, item), TestChannel.HAMBURG)));
        application.the(OutboxSender.class).round(channel.shop().id());
        application.certify();
        long statements = application.count(projector::round).statements();
        application.settle();
        return statements;
    }

    private long head() {
        return application.the(ChainGateway.class).head().height();
    }

    private long height(OrganisationId organisation) {
        return cursor(organisation).height();
    }

    private ReadModelCursor cursor(OrganisationId organisation) {
        return databases.inTransaction(organisation, application.the(ReadModelQueries.class)::cursor);
    }
}
