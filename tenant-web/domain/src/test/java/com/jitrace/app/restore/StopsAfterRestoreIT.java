package com.jitrace.app.restore;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.channel.casework.CaseDecisionService;
import com.jitrace.app.consumer.scananalysis.CodeCopyMark;
import com.jitrace.app.consumer.verification.Verdict;
import com.jitrace.app.consumer.verification.VerdictState;
import com.jitrace.app.goods.mark.GoodsMarkKind;
import com.jitrace.app.goods.mark.GoodsMarkService;
import com.jitrace.app.goods.mark.MarkTargetInput;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.ReleaseGoodsCommand;
import com.jitrace.app.goods.packing.SsccService;
import com.jitrace.app.governance.AuthorisationService;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.supply.hold.PartHold;
import com.jitrace.app.supply.receiving.PartHoldService;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.testing.TestOrganisation;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.launcher.backup.AccessFile;
import com.jitrace.launcher.backup.RestoreMarker;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The access file brings back the stops that were made after the backup, and no number is given out twice. */
class StopsAfterRestoreIT extends RestoreFixture {
    private final ChainGateway chain = APPLICATION.the(ChainGateway.class);
    private final PartHoldService partHoldService = APPLICATION.the(PartHoldService.class);
    private final GoodsMarkService goodsMarkService = APPLICATION.the(GoodsMarkService.class);

    @TempDir
    private Path folder;

    @Test
    void holdsMarksLotsAndTheTextsOfRecallsComeBackWithTheNewerChain() throws Exception {
        TestChannel goods = released(ordered("Known"));
        mark(goods, 3, GoodsMarkKind.STOLEN);
        List<String> dump = dumpOfRows();
        long height = chain.head().height();

        asAdmin(() ->
                partHoldService.hold(PartHold.Target.ofItems(new BatchRef(goods.ref()), 0, 0), "glass in the bottle"));
        mark(goods, 1, GoodsMarkKind.STOLEN);
        asAdmin(() ->
                APPLICATION.the(CaseDecisionService.class).mark(goods.code(2), CodeCopyMark.COPIED, "seen twice"));
        mark(goods, 3, GoodsMarkKind.NONE);
        TestChannel recalled = released(ordered("Recalled"));
        recallLot(recalled);
        List<VerdictState> before = states(goods);
        AccessFile access = writeAccessFile(folder);

        putBack(dump);
        restore(
                marker(
                        false,
                        Optional.of(List.of()),
                        Optional.of(new RestoreMarker.AdoptedBlocks(
                                height, chain.head().height()))),
                Optional.of(access),
                line -> {});
        finishReview();

        assertThat(asAdmin(() -> partHoldService.inForce()))
                .extracting(PartHold::reason)
                .containsExactly("glass in the bottle");
        assertThat(before.subList(1, 4)).containsExactly(VerdictState.MISMATCH, VerdictState.REPEATED, before.get(4));
        assertThat(states(goods)).isEqualTo(before);
        assertThat(verdict(recalled, 0).recall().orElseThrow().toString()).contains("Bring it back");
        assertThat(asAdmin(APPLICATION.the(LotsLostInRestoreService.class)::ranges))
                .isEmpty();
        assertThat(asAdmin(APPLICATION.the(RestoreNoticeService.class)::current))
                .extracting(RestoreNoticeService.Restore::stopsKnownUntil)
                .containsExactly(access.moment().toEpochMilli());
    }

    /** The test's chain cannot lose blocks, so the lost ones are only written into the read model. */
    @Test
    void recallsAndHoldsOfLostLotsAndRevocationsComeBackWithoutANewerChain() throws Exception {
        TestChannel whole = released(ordered("Recalled as a product"));
        TestChannel recalled = ordered("Recalled by lot");
        TestChannel held = ordered("Held by lot");
        String authorisation = authorisedShop();
        List<String> dump = dumpOfRows();
        recallLot(released(ordered("Younger than the backup")));
        String text = column("SELECT doc FROM rm_recall").getFirst();
        String recall =
                "INSERT INTO rm_recall (leaf_index, part, scope, target, reason, doc, block_time) VALUES (999999999, %d, '%s', '%s', 'safety', '"
                        + text + "', 1)";
        String lot = "INSERT INTO rm_lot (id, product_id, leaf_index) VALUES ('%s', '%s', 999999999)";
        run(List.of(
                "USE " + database(brand.id()),
                recall.formatted(0, "product", whole.product()),
                lot.formatted("a".repeat(32), recalled.product()),
                "UPDATE rm_run SET last_index = 2, lot = '" + "a".repeat(32) + "' WHERE ref = '" + recalled.ref() + "'",
                recall.formatted(1, "lot", "a".repeat(32)),
                lot.formatted("b".repeat(32), held.product()),
                "UPDATE rm_run SET last_index = 2, lot = '" + "b".repeat(32) + "' WHERE ref = '" + held.ref() + "'",
                "UPDATE rm_authorisation SET revoked_at = "
                        + APPLICATION.clock().millis() + " WHERE id = '" + authorisation + "'"));
        assertThat(asAdmin(() -> partHoldService.hold(
                        new PartHold.Target(PartHold.LOT, "b".repeat(32), 0, Integer.MAX_VALUE), "glass")))
                .isInstanceOf(PartHoldService.Placed.class);
        AccessFile access = writeAccessFile(folder);

        putBack(dump);
        restore(marker(false, Optional.empty(), Optional.empty()), Optional.of(access), line -> {});
        APPLICATION.settle();

        assertThat(states(whole)).containsOnly(VerdictState.RECALLED);
        assertThat(states(recalled).subList(0, 3)).containsOnly(VerdictState.RECALLED);
        assertThat(states(recalled).subList(3, 5)).doesNotContain(VerdictState.RECALLED);
        assertThat(verdict(recalled, 0).recall().orElseThrow().toString()).contains("Bring it back");
        assertThat(asAdmin(() -> partHoldService.everOn("", new BatchRef(held.ref()), 2)))
                .hasSize(1);
        assertThat(asAdmin(() -> partHoldService.everOn("", new BatchRef(held.ref()), 3)))
                .isEmpty();
        assertThat(asAdmin(APPLICATION.the(AuthorisationService.class)::all))
                .noneMatch(one -> one.lasts(APPLICATION.clock().millis()));
    }

    @Test
    void noSsccAndNoNumberOfAMarkIsGivenTwice() throws Exception {
        SsccService ssccService = APPLICATION.the(SsccService.class);
        TestChannel goods = released(ordered("Packed"));
        List<String> dump = dump(database(brand.id()), "sscc_serial", "goods_mark", "goods_mark_item");
        List<Object> given = new ArrayList<>();
        for (int round = 0; round < 3; round++) {
            given.addAll(asAdmin(() -> ssccService.nextOf(brand.id(), 5)));
            given.add(mark(goods, round, GoodsMarkKind.LOST).id().orElseThrow());
            run(dump);
            restore(false, Optional.empty());
        }
        assertThat(given).hasSize(18).doesNotHaveDuplicates();

        run(List.of("UPDATE " + database(brand.id()) + ".sscc_serial SET next_serial = 500000"));
        AccessFile access = writeAccessFile(folder);
        run(dump);
        restore(marker(false, Optional.empty(), Optional.empty()), Optional.of(access), line -> {});
        assertThat(Long.valueOf(column("SELECT next_serial FROM sscc_serial").getFirst()))
                .isGreaterThan(500_000);
    }

    private void putBack(List<String> dump) throws SQLException, ClassNotFoundException {
        run(dump);
        APPLICATION.forgetCaches();
    }

    private void finishReview() {
        scanVerdictService.readRestores();
        assertThat(asAdmin(() -> {
                    restoreReviewService.confirmAll();
                    return restoreReviewService.close();
                }))
                .isTrue();
        APPLICATION.settle();
    }

    private String authorisedShop() {
        AuthorisationService authorisationService = APPLICATION.the(AuthorisationService.class);
        PartyId party =
                TestOrganisation.partner(APPLICATION, "Dismissed", brand).party(brand);
        long now = APPLICATION.clock().millis();
        asAdmin(() -> authorisationService.authorise(
                party,
                new AuthorisationService.Scope(
                        Set.of(AuthorisableAct.SELL),
                        Set.of("*"),
                        Set.of("*"),
                        now,
                        now + Duration.ofDays(9).toMillis())));
        APPLICATION.settle();
        return asAdmin(authorisationService::all).getFirst().id();
    }

    private TestChannel ordered(String name) {
        ProductId product = brand.product(name);
        return new TestChannel(brand, brand, product, brand.codes(product, 5));
    }

    private TestChannel released(TestChannel goods) {
        TestChannel.certified(asAdmin(() -> APPLICATION
                .the(MovementService.class)
                .record(new ReleaseGoodsCommand(
                        goods.items(0, 4), TestChannel.LOT, Optional.of(TestChannel.HAMBURG)))));
        return goods;
    }

    private GoodsMarkService.Marked mark(TestChannel goods, int index, GoodsMarkKind kind) {
        return (GoodsMarkService.Marked) asAdmin(() ->
                goodsMarkService.mark(new MarkTargetInput(MarkTargetInput.Kind.CODES, goods.code(index)), kind, ""));
    }

    private List<VerdictState> states(TestChannel goods) {
        return IntStream.range(0, 5)
                .mapToObj(index -> verdict(goods, index).state())
                .toList();
    }

    private Verdict verdict(TestChannel goods, int index) {
        return scanVerdictService.look(goods.code(index)).verdict();
    }
}
