package com.jitrace.app.sync.outbox;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.MovementCommand;
import com.jitrace.app.goods.movement.command.PackGoodsCommand;
import com.jitrace.app.goods.movement.command.ReceiveGoodsCommand;
import com.jitrace.app.goods.movement.command.ReturnGoodsCommand;
import com.jitrace.app.goods.movement.command.SellGoodsCommand;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.sync.projection.Projector;
import com.jitrace.app.sync.readmodel.ItemQueries;
import com.jitrace.app.sync.readmodel.UnitRepository;
import com.jitrace.app.testing.DatabaseOutage;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.testing.TestSessions;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.LiftRecallStatement;
import com.jitrace.chain.entry.LotStatement;
import com.jitrace.chain.entry.RecallScope;
import com.jitrace.chain.entry.RecallStatement;
import com.jitrace.chain.entry.ShipStatement;
import com.jitrace.chain.entry.Statement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("mysql")
class ParkedOutboxBatchesTest {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final String ID = "1".repeat(32);
    private static final EventDetails NO_DETAILS =
            new EventDetails(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    private final TestChannel wine = TestChannel.of("Parked");
    private final Databases databases = APPLICATION.the(Databases.class);
    private final MovementService movementService = APPLICATION.the(MovementService.class);

    @Test
    void aReturnWaitsForItsParkedSaleAndOtherGoodsPass() throws SQLException {
        wine.ship(wine.items(0, 1));
        wine.receive(wine.items(0, 0));
        List<Long> rows = Stream.<MovementCommand>of(
                        new SellGoodsCommand(wine.items(0, 0), new PlaceInput("DE-HH", "Hamburg")),
                        new ReturnGoodsCommand(wine.items(0, 0), Optional.empty()),
                        new ReceiveGoodsCommand(wine.items(1, 1), Optional.empty()))
                .map(command -> ((RecordingResult.Waiting) wine.asShop(() -> movementService.record(command)))
                        .outboxIds()
                        .getFirst())
                .toList();

        try (DatabaseOutage outage = new DatabaseOutage(wine.brand().id())) {
            APPLICATION.the(OutboxSender.class).round(wine.shop().id());
            APPLICATION.certify();
            APPLICATION.the(Projector.class).follow(wine.shop().id());

            assertThat(rows).map(this::stateAtShop).containsExactly("WAITING", "WAITING", "FINAL");
            assertThat(APPLICATION.the(OutboxSender.class).parkedBatches()).isEqualTo(2);
        } finally {
            // longer than their signatures are valid
            APPLICATION.clock().move(Duration.ofMinutes(6));
            APPLICATION.settle();
        }
        assertThat(rows).map(this::stateAtShop).containsOnly("FINAL");
    }

    @Test
    void aBatchDependsOnThoseAboutItsGoodsAndOnThoseThatCreateWhatItNames() {
        TestChannel.certified(wine.asBrand(() -> movementService.record(
                new PackGoodsCommand(wine.items(0, 5), Optional.empty(), Optional.empty(), Optional.empty()))));
        String unit = TestSessions.readOnly(
                        wine.brand().id(), Sql.of("SELECT MAX(unit) FROM rm_run WHERE ref = ?", wine.ref())::texts)
                .getFirst();
        StatementSubjects shipment =
                footprint(new ShipStatement(EventGoods.unit(unit), ID, Optional.empty(), NO_DETAILS));
        StatementSubjects recallOfLot =
                footprint(new RecallStatement(new RecallScope.OfLot(ID), Optional.empty(), Optional.empty()));

        assertThat(shipmentOf(5).dependsOn(shipment)).isTrue();
        assertThat(shipmentOf(6).dependsOn(shipment)).isFalse();
        assertThat(footprint(new RecallStatement(new RecallScope.OfUnit(unit), Optional.empty(), Optional.empty()))
                        .dependsOn(shipment))
                .isFalse();
        assertThat(recallOfLot.dependsOn(
                        footprint(new LotStatement(ID, wine.product().value(), Optional.empty()))))
                .isTrue();
        assertThat(footprint(new LiftRecallStatement(new RecallScope.OfLot(ID), Optional.empty(), Optional.empty()))
                        .dependsOn(recallOfLot))
                .isTrue();
    }

    @Test
    void aDeliveryThatHangsIsLeftRunningAndNotRepeated() {
        ParkedOutboxBatches parked =
                new ParkedOutboxBatches(APPLICATION.the(ItemQueries.class), APPLICATION.the(UnitRepository.class));
        ParkedOutboxBatches.Destination destination =
                new ParkedOutboxBatches.Destination(wine.brand().id(), Set.of(ID));
        OutboxRepository.Head batch = new OutboxRepository.Head(7, new PartyId(ID), "batch", false, 0, false, 0);
        CrossDatabaseCopyAttempt delivery =
                new CrossDatabaseCopyAttempt(wine.brand().id(), batch, () -> {}, APPLICATION.clock());
        List<Runnable> hanging = new ArrayList<>();

        assertThat(parked.deliver(destination, delivery, hanging::add)).isFalse();
        parked.park(
                batch,
                new StatementSubjects(APPLICATION.the(ItemQueries.class), APPLICATION.the(UnitRepository.class)));
        parked.retry(hanging::add);
        assertThat(parked.count()).isOne();

        hanging.removeFirst().run();
        parked.retry(hanging::add);
        assertThat(parked.count()).isZero();
        assertThat(parked.deliver(destination, delivery, hanging::add)).isTrue();
        assertThat(hanging).isEmpty();
    }

    private StatementSubjects shipmentOf(int item) {
        return footprint(new ShipStatement(
                EventGoods.items(wine.ref(), IndexRanges.of(item, item)), ID, Optional.empty(), NO_DETAILS));
    }

    private StatementSubjects footprint(Statement statement) {
        return databases.readOnly(
                wine.brand().id(),
                () -> StatementSubjects.of(
                        APPLICATION.the(ItemQueries.class), APPLICATION.the(UnitRepository.class), List.of(statement)));
    }

    private String stateAtShop(long row) {
        return APPLICATION
                .the(Outbox.class)
                .find(wine.shop().id(), row)
                .orElseThrow()
                .state()
                .name();
    }
}
