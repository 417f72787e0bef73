package com.jitrace.app.restore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import com.jitrace.app.consumer.message.OwnerSubscriptionService;
import com.jitrace.app.consumer.ownership.OwnerScenes;
import com.jitrace.app.consumer.ownership.TestOwner;
import com.jitrace.app.consumer.push.PushIdentity;
import com.jitrace.app.consumer.push.TestPushService;
import com.jitrace.app.consumer.reportpdf.VerdictSnapshotService;
import com.jitrace.app.consumer.scananalysis.CheckVisitorData;
import com.jitrace.app.consumer.verification.VerdictState;
import com.jitrace.app.consumer.verification.VerdictWording;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.goods.adoption.SerialAdoptionService;
import com.jitrace.app.goods.adoption.SerialListOptions;
import com.jitrace.app.goods.code.HiddenCodes;
import com.jitrace.app.goods.lot.LotForm;
import com.jitrace.app.goods.lot.LotService;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.NameLotCommand;
import com.jitrace.app.goods.movement.command.ReleaseGoodsCommand;
import com.jitrace.app.goods.movement.command.SellGoodsCommand;
import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.background.WorkKind;
import com.jitrace.app.restore.LotNumberReentryService.Form;
import com.jitrace.app.sync.readmodel.ItemOwnership;
import com.jitrace.app.sync.release.UnnamedLotQueries;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.testing.TestChannel;
import com.jitrace.app.testing.TestCodes;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.chain.entry.OwnerSignedStatement;
import com.jitrace.chain.gateway.ChainGateway;
import com.jitrace.launcher.backup.RestoreMarker;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What consumers, owners and the brand learn about items after a restore. */
@Tag("mysql")
@Tag("always")
class VerdictsAfterRestoreTest extends RestoreFixture {
    private record Backup(Instant at, long height, List<String> dump) {}

    private final ChainGateway chain = APPLICATION.the(ChainGateway.class);

    @Test
    void codesSalesOwnersAndTheftsOfANewerChainStand() throws Exception {
        ProductId product = brand.product("Known");
        TestChannel known = released(product);
        TestOwner seller = OwnerScenes.registers(known.code(0));
        TestOwner robbed = OwnerScenes.registers(known.code(1));
        // accepted, and not signed yet
        sell(known, 2);
        Backup saved = backUp();

        TestChannel younger = released(brand.product("Younger"));
        String label = younger.code(0);
        String hidden = HiddenCodes.of(TestCodes.of(younger.ref()).item(0));
        sell(younger, 0);
        TestOwner buyer = seller.another();
        seller.presentTo(buyer);
        TestOwner.done(robbed.say(OwnerSignedStatement.Kind.STOLEN));
        APPLICATION.settleAndPublish();

        restoreWithNewerChain(saved);

        assertThat(robbed.item().verdict().state()).isEqualTo(VerdictState.STOLEN);
        assertThat(buyer.item().verdict().owner().map(ItemOwnership::key))
                .contains(buyer.secret().publicKey().base64());
        assertThat(scanVerdictService.look(label).verdict().state()).isEqualTo(VerdictState.SOLD);
        assertThat(HiddenCodes.of(TestCodes.of(younger.ref()).item(0))).isEqualTo(hidden);
        assertThat(scanned(known.code(3)).headline()).isEqualTo("Some records may be missing.");
        assertThat(notesOn(known.code(3))).singleElement().asString().contains("theft, copies or expiry");
        asAdmin(restoreReviewService::close);
        assertThat(scanned(known.code(3)).colour()).isEqualTo("green");
        assertThat(notesOn(label)).first().asString().contains("such as lot, expiry or description");
        assertThat(notesOn(known.code(3))).isEmpty();
        APPLICATION.settle();
        assertThat(column("SELECT DISTINCT state FROM outbox")).containsExactly("FINAL");
        assertThat(column("SELECT p.name FROM product p JOIN rm_product c USING (id, sheet_hash)"))
                .containsExactlyInAnyOrder("Known", "GTIN " + brand.gtin(2));
    }

    @Test
    void theBrandSeesTheItemsWhoseLotIsLostUntilItNamesTheLotAgain() throws Exception {
        LotsLostInRestoreService lotsLostInRestoreService = APPLICATION.the(LotsLostInRestoreService.class);
        released(brand.product("Kept"));
        ProductId product = brand.product("Brut");
        Backup saved = backUp();
        TestChannel goods = released(product);
        sell(goods, 0);
        TestChannel recalled = released(brand.product("Recalled"));
        recallLot(recalled);
        APPLICATION.settleAndPublish();

        restoreWithNewerChain(saved);
        asAdmin(restoreReviewService::close);

        assertThat(scanned(goods.code(2)).isGoodNews()).isFalse();
        assertThat(asAdmin(lotsLostInRestoreService::ranges))
                .extracting(
                        range -> range.ref().value(),
                        UnnamedLotQueries.Range::firstIndex,
                        UnnamedLotQueries.Range::lastIndex,
                        UnnamedLotQueries.Range::lotRecalled)
                .containsExactly(tuple(goods.ref(), 0, 4, false), tuple(recalled.ref(), 0, 4, true));
        assertThat(naming(goods, 2, 2, TestChannel.LOT))
                .isInstanceOfSatisfying(
                        RecordingResult.NotRecorded.class,
                        refused -> assertThat(refused.refusals())
                                .extracting(MovementRefusal::code)
                                .containsExactly("capture.lot-lost"));
        saveLot(product, "2020-01-31");
        nameLot(goods, 2, 2);
        assertThat(scanned(goods.code(2)).headline()).containsIgnoringCase("expir");
        saveLot(product, "");
        assertThat(scanned(goods.code(2)).colour()).isEqualTo("green");
        assertThat(asAdmin(lotsLostInRestoreService::ranges))
                .extracting(range -> range.firstIndex() + "-" + range.lastIndex())
                .containsExactly("0-1", "3-4", "0-4");
        assertThat(asAdmin(lotsLostInRestoreService::anyToName)).isTrue();
        TestChannel.certified(naming(goods, 2, 2, "Corrected"));
        nameLot(goods, 0, 1);
        nameLot(goods, 3, 4);
        assertThat(asAdmin(lotsLostInRestoreService::anyToName)).isFalse();
    }

    @Test
    void aLostLotIsNamedAsAWholeAndNeverWithoutAnAnswerAboutItsExpiry() throws Exception {
        ProductId product = brand.product("Milk");
        Backup saved = backUp();
        TestChannel first = released(product);
        TestChannel second = released(product);
        TestChannel.certified(naming(first, 2, 2, "Other"));
        APPLICATION.settleAndPublish();
        restoreWithNewerChain(saved);
        asAdmin(restoreReviewService::close);
        List<UnnamedLotQueries.Range> lost = asAdmin(APPLICATION.the(LotsLostInRestoreService.class)::ranges);
        String large = lost.getFirst().lotId();
        String other = lost.getLast().lotId();

        assertThat(faultsOfNaming(large, new Form("Old", "", false))).containsExactly("restore.lot-expiry");
        assertThat(faultsOfNaming(large, new Form("Old", "soon", false))).containsExactly("lots.day-bad");
        assertThat(faultsOfNaming(large, new Form("Old", "2020-01-31", false))).isEmpty();

        assertThat(List.of(first.code(0), first.code(4), second.code(2)))
                .allSatisfy(code -> assertThat(scanned(code).headline()).containsIgnoringCase("expir"));
        assertThat(faultsOfNaming(large, new Form("Olde", "", true))).containsExactly("restore.lot-done");
        assertThat(faultsOfNaming(other, new Form("Old", "2099-01-31", false)))
                .containsExactly("restore.lot-other-expiry");
        assertThat(scanned(first.code(2)).isGoodNews()).isFalse();
        assertThat(faultsOfNaming(other, new Form("Other", "", true))).isEmpty();
        assertThat(scanned(first.code(2)).colour()).isEqualTo("green");
    }

    @Test
    void thePageOfALostSerialSaysThatRecordsWereLost() throws Exception {
        brand.product("With own serials");
        brand.product("Without");
        Backup saved = backUp();
        asAdmin(() -> APPLICATION
                .the(SerialAdoptionService.class)
                .adopt(brand.gtin(1), new SerialListOptions(true, false), List.of("SN-1")));
        APPLICATION.settleAndPublish();

        restoreWithNewerChain(saved);

        assertThat(scanned(Optional.of(brand.gtin(1)), "SN-1").notes())
                .singleElement()
                .asString()
                .contains("were lost in a fault");
        assertThat(scanned(Optional.of(brand.gtin(2)), "SN-1").notes()).isEmpty();
    }

    @Test
    void withoutANewerChainPagesAndOwnersAreToldWhatMayBeMissing() throws Exception {
        TestChannel goods = released(brand.product("Owned"));
        TestOwner owner = OwnerScenes.registers(goods.code(0));
        restore(true, Optional.empty());
        scanVerdictService.readRestores();
        assertThat(scanned(goods.code(1)).colour())
                .as("a move to another machine loses nothing")
                .isEqualTo("green");
        try (TestPushService service = new TestPushService(Duration.ZERO)) {
            TestPushService.Device phone =
                    service.subscribe(APPLICATION.the(PushIdentity.class).publicKey());
            TestOwner.done(APPLICATION
                    .the(OwnerSubscriptionService.class)
                    .addPhone(owner.item(), owner.request("push", phone.address()), Language.ENGLISH));

            restore(false, Optional.empty());
            scanVerdictService.readRestores();
            do {
                APPLICATION.deliverEvents();
            } while (APPLICATION.takeTurn(WorkKind.OWNER_MESSAGES));

            assertThat(phone.take()).singleElement().asString().contains("reported it stolen, do that again");
            assertThat(notesOn(owner.code())).singleElement().asString().contains("a warning may be missing");
            assertThat(scanned(goods.code(1)).verdict().state()).isEqualTo(VerdictState.OPEN);
            assertThat(APPLICATION
                            .the(VerdictSnapshotService.class)
                            .fix(Optional.empty(), goods.code(1), CheckLocation.named("DE-HH"), Language.ENGLISH)
                            .seen())
                    .as("a report keeps what the page said")
                    .isEqualTo("OPEN");
            assertThat(scanned(goods.code(2)).earlierChecks()).isEmpty();
            APPLICATION.clock().move(Duration.ofSeconds(1));
            assertThat(scanned(released(goods.product()).code(0)).colour())
                    .as("ordered after the restore")
                    .isEqualTo("green");
        }
    }

    private Backup backUp() throws IOException, SQLException {
        return new Backup(APPLICATION.clock().instant(), chain.head().height(), dumpOfRows());
    }

    private void restoreWithNewerChain(Backup saved) throws SQLException, ClassNotFoundException {
        run(saved.dump());
        APPLICATION.forgetCaches();
        APPLICATION.clock().move(Duration.ofSeconds(2));
        try (Connection control = APPLICATION.connectAsAdministrator()) {
            new RestoreMarker(
                            saved.at(),
                            APPLICATION.clock().instant(),
                            true,
                            Optional.of(List.of()),
                            Optional.of(new RestoreMarker.AdoptedBlocks(
                                    saved.height(), chain.head().height())))
                    .store(control);
        }
        APPLICATION.the(RestoreFinisher.class).finish(List.of(brand.id()));
        scanVerdictService.readRestores();
    }

    private void nameLot(TestChannel goods, int first, int last) {
        TestChannel.certified(naming(goods, first, last, TestChannel.LOT));
    }

    private RecordingResult naming(TestChannel goods, int first, int last, String lot) {
        return asAdmin(
                () -> APPLICATION.the(MovementService.class).record(new NameLotCommand(goods.items(first, last), lot)));
    }

    private List<String> faultsOfNaming(String lostLot, Form form) {
        List<FieldFault> faults =
                asAdmin(() -> APPLICATION.the(LotNumberReentryService.class).name(lostLot, form));
        APPLICATION.settle();
        return faults.stream().map(FieldFault::code).toList();
    }

    private void saveLot(ProductId product, String expires) {
        asAdmin(() -> APPLICATION
                .the(LotService.class)
                .save(new LotForm(product.value(), TestChannel.LOT, Map.of(LotForm.EXPIRES, expires))));
        APPLICATION.settle();
    }

    private TestChannel released(ProductId product) {
        TestChannel goods = new TestChannel(brand, brand, product, brand.codes(product, 5));
        TestChannel.certified(asAdmin(() -> APPLICATION
                .the(MovementService.class)
                .record(new ReleaseGoodsCommand(
                        goods.items(0, 4), TestChannel.LOT, Optional.of(TestChannel.HAMBURG)))));
        return goods;
    }

    private void sell(TestChannel goods, int index) {
        assertThat(asAdmin(() -> APPLICATION
                        .the(MovementService.class)
                        .record(new SellGoodsCommand(goods.items(index, index), TestChannel.HAMBURG))))
                .isInstanceOf(RecordingResult.Waiting.class);
    }

    private VerdictWording scanned(String code) {
        return scanned(Optional.empty(), code);
    }

    private VerdictWording scanned(Optional<String> gtin, String code) {
        return new VerdictWording(
                scanVerdictService.check(
                        gtin,
                        code,
                        CheckLocation.named("DE-HH"),
                        CheckVisitorData.of("GET", "192.0.2.1", header -> null)),
                Texts.in(Language.ENGLISH));
    }

    private List<String> notesOn(String code) {
        return new VerdictWording(scanVerdictService.look(code).verdict(), Texts.in(Language.ENGLISH)).notes();
    }
}
