package com.jitrace.app.supply.recall;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.verification.VerdictService;
import com.jitrace.app.goods.fileimport.MovementImportService;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.PackGoodsCommand;
import com.jitrace.app.goods.movement.command.ReceiveGoodsCommand;
import com.jitrace.app.goods.movement.command.ReleaseGoodsCommand;
import com.jitrace.app.goods.movement.command.ShipGoodsCommand;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.approval.ApprovalService;
import com.jitrace.app.organisation.importing.ImportResult;
import com.jitrace.app.supply.trace.TraceService;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.chain.entry.RecallScope;
import java.nio.charset.StandardCharsets;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A recall reaches all goods that its name means, and these go only back. */
class RecallServiceTest {
    private static final TestApplication APPLICATION = TestApplication.running();

    private final RecallService recallService = APPLICATION.the(RecallService.class);
    private final MovementService movementService = APPLICATION.the(MovementService.class);
    private final TestChannel wine = TestChannel.of("Wine of one tank");

    @Test
    void aLotIsFoundOnEachProductAndInEachSpelling() {
        TestChannel magnum = TestChannel.of("Magnum of one tank");
        TestChannel.certified(wine.asBrand(() ->
                movementService.record(new ReleaseGoodsCommand(wine.items(60, 62), "Tank A-1", Optional.empty()))));
        String file = "code,批号\n%s,tank a–1\n%s,TANK\u00a0Ａ-1\n%s,Tank A-1\n%s,Tank A1\n%s,"
                .formatted(wine.code(63), magnum.code(60), magnum.code(61), magnum.code(62), magnum.code(63));
        MovementImportService movementImportService = APPLICATION.the(MovementImportService.class);
        wine.asBrand(() -> movementImportService.commit(
                ((ImportResult.Preview) movementImportService.read(
                                "release", file.getBytes(StandardCharsets.UTF_8), ZoneOffset.UTC))
                        .file()
                        .id(),
                false));
        APPLICATION.settle();

        assertThat(items(wine.asBrand(() -> recallService.named("tank a-1", Optional.of(magnum.product())))))
                .isEqualTo(2);
        assertThat(wine.asBrand(() -> APPLICATION.the(TraceService.class).find("tank a-1"))
                        .orElseThrow()
                        .count())
                .isEqualTo(6);
        List<RecallScope> lots = named("tank a-1");
        assertThat(lots).hasSize(2);
        assertThat(items(lots)).isEqualTo(6);

        RecallService.Asking asking =
                wine.asBrand(() -> recallService.ask(lots, new RecallNotice("Glass", "Bring it back")));
        assertThat(wine.asBrand(recallService::waiting))
                .extracting(RecallService.Requested::products)
                .contains(List.of("Magnum of one tank", "Wine of one tank"));
        approve(asking);
        assertThat(recalled(wine, 59, 64)).containsExactly(60, 61, 62, 63);
        assertThat(recalled(magnum, 59, 64)).containsExactly(60, 61);
        approve(wine.asBrand(() -> recallService.askToLift(recallService.toLift(lots))));
        assertThat(recalled(wine, 59, 64)).isEmpty();
        assertThat(recalled(magnum, 59, 64)).isEmpty();
    }

    @Test
    void theRecallOfAPalletCoversWhatWasSoldOutOfItsCases() {
        String first = pack(wine.items(0, 5));
        String pallet = pack(new GoodsSelection.Codes(List.of(first, pack(wine.items(6, 11)))));
        wine.ship(wine.items(0, 11));
        wine.receive(wine.items(0, 11));
        wine.sell(wine.items(4, 7));
        assertThat(items(named(first))).isEqualTo(6);
        List<RecallScope> ofPallet = named(pallet);
        assertThat(wine.asBrand(() -> recallService.simulate(ofPallet))
                        .orElseThrow()
                        .soldItems())
                .isEqualTo(4);

        recall(ofPallet);
        assertThat(wine.asBrand(recallService::published).subList(0, ofPallet.size()))
                .extracting(RecallService.Published::products)
                .containsOnly(List.of("Wine of one tank"));

        assertThat(recalled(wine, 0, 12)).hasSize(12).doesNotContain(12);
        approve(wine.asBrand(() -> recallService.askToLift(recallService.toLift(ofPallet))));
        assertThat(recalled(wine, 0, 12)).isEmpty();
    }

    @Test
    void recalledGoodsGoOnlyBack() {
        TestOrganisation second = TestChannel.authorised("Corner shop");
        String box = pack(wine.items(10, 15));
        wine.ship(wine.items(0, 3));
        wine.receive(wine.items(0, 3));
        recall(List.of(new RecallScope.OfBatch(wine.ref())));
        PartyId shop = wine.shop().party(wine.brand());

        for (GoodsSelection goods : List.of(wine.items(4, 5), new GoodsSelection.Codes(List.of(box)))) {
            assertThat(wine.asBrand(() -> movementService.record(new ShipGoodsCommand(goods, shop, Optional.empty())))
                            .toString())
                    .contains("capture.only-back");
        }
        assertThat(shipFromShop(second.party(wine.brand())).toString()).contains("capture.only-back");
        TestChannel.certified(shipFromShop(wine.brand().party(wine.brand())));
        TestChannel.certified(wine.asBrand(
                () -> movementService.record(new ReceiveGoodsCommand(wine.items(0, 3), Optional.empty()))));
        assertThat(wine.asBrand(() ->
                                movementService.record(new ShipGoodsCommand(wine.items(0, 3), shop, Optional.empty())))
                        .toString())
                .as("out again")
                .contains("capture.only-back");
    }

    private RecordingResult shipFromShop(PartyId party) {
        return wine.asShop(() -> movementService.record(
                new ShipGoodsCommand(wine.items(0, 3), party, Optional.of(TestChannel.HAMBURG))));
    }

    private String pack(GoodsSelection contents) {
        RecordingResult packed = wine.asBrand(() -> movementService.record(
                new PackGoodsCommand(contents, Optional.empty(), Optional.empty(), Optional.empty())));
        TestChannel.certified(packed);
        return ((RecordingResult.Waiting) packed).unit().orElseThrow().label();
    }

    private List<RecallScope> named(String name) {
        return wine.asBrand(() -> recallService.named(name, Optional.empty()));
    }

    private long items(List<RecallScope> scopes) {
        return wine.asBrand(() -> recallService.simulate(scopes)).orElseThrow().items();
    }

    private void recall(List<RecallScope> scopes) {
        approve(wine.asBrand(() -> recallService.ask(scopes, new RecallNotice("Glass", "Bring it back"))));
    }

    private void approve(RecallService.Asking asking) {
        SignedInUser second = new SignedInUser(
                "2".repeat(32), wine.brand().id().value(), "Second", "Estate", Set.of(Role.BRAND_ADMIN));
        APPLICATION.as(
                second,
                () -> APPLICATION.the(ApprovalService.class).decide(((RecallService.Asked) asking).approvalId(), true));
        APPLICATION.settle();
    }

    private static List<Integer> recalled(TestChannel channel, int first, int last) {
        return IntStream.rangeClosed(first, last)
                .filter(index -> APPLICATION
                        .the(VerdictService.class)
                        .verify(channel.code(index))
                        .recall()
                        .isPresent())
                .boxed()
                .toList();
    }
}
