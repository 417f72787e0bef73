package com.jitrace.chain.ledger;

import static com.jitrace.chain.ledger.World.AUTH_CARRIER;
import static com.jitrace.chain.ledger.World.AUTH_SHOP;
import static com.jitrace.chain.ledger.World.BRAND;
import static com.jitrace.chain.ledger.World.CARRIER;
import static com.jitrace.chain.ledger.World.PRODUCT;
import static com.jitrace.chain.ledger.World.REF;
import static com.jitrace.chain.ledger.World.SHOP;
import static com.jitrace.chain.ledger.World.approved;
import static com.jitrace.chain.ledger.World.hash;
import static com.jitrace.chain.ledger.World.id;
import static com.jitrace.chain.ledger.World.issue;
import static com.jitrace.chain.ledger.World.items;
import static com.jitrace.chain.ledger.World.key;
import static com.jitrace.chain.ledger.World.licence;
import static com.jitrace.chain.ledger.World.party;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.entry.BatchRefusal;
import com.jitrace.chain.entry.CancelStatement;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventPlace;
import com.jitrace.chain.entry.IssueCodesStatement;
import com.jitrace.chain.entry.KeyRevocationStatement;
import com.jitrace.chain.entry.KeyVetoStatement;
import com.jitrace.chain.entry.LiftRecallStatement;
import com.jitrace.chain.entry.LotStatement;
import com.jitrace.chain.entry.NewKeyStatement;
import com.jitrace.chain.entry.NewPartyStatement;
import com.jitrace.chain.entry.ProductStatement;
import com.jitrace.chain.entry.RecallScope;
import com.jitrace.chain.entry.RecallStatement;
import com.jitrace.chain.entry.ReceiveStatement;
import com.jitrace.chain.entry.RefusalReason;
import com.jitrace.chain.entry.ReleaseStatement;
import com.jitrace.chain.entry.ReturnStatement;
import com.jitrace.chain.entry.RevokeAuthorisationStatement;
import com.jitrace.chain.entry.SellStatement;
import com.jitrace.chain.entry.ShipStatement;
import com.jitrace.chain.merkle.DomainSeparationTag;
import com.jitrace.chain.merkle.Hash;
import com.jitrace.chain.merkle.MerkleLogTree;
import com.jitrace.chain.signing.SignedBatch;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class LedgerTest {
    private static final EventDetails SHOP_PARIS =
            EventDetails.none().withAuth(AUTH_SHOP).withPlace(EventPlace.of("FR-IDF"));
    private final World world = new World().started();

    private void shipToShop(int first, int last) {
        world.allowed("brand", new ShipStatement(items(first, last), SHOP, EventDetails.none()));
        world.allowed("shop", new ReceiveStatement(items(first, last), SHOP_PARIS));
    }

    @Test
    void anItemGoesFromBrandToShopToConsumerAndBack() {
        shipToShop(0, 9);
        assertThat(world.item(3).text("c")).isEqualTo(SHOP);
        assertThat(world.item(3).get("to")).isEmpty();
        world.allowed("shop", new SellStatement(items(3, 3), SHOP_PARIS));
        assertThat(world.item(3).text("s")).isEqualTo("sold");
        assertThat(world.item(3).text("r")).isEqualTo("FR-IDF");
        assertThat(world.item(3).whole("n")).isEqualTo(4);
        assertThat(world.item(4).whole("n")).isEqualTo(3);
        world.allowed("shop", new ReturnStatement(items(3, 3), SHOP_PARIS));
        assertThat(world.item(3).text("s")).isEqualTo("released");
        assertThat(world.item(3).whole("q")).isEqualTo(1);
        assertThat(world.item(3).get("r")).isEmpty();
        assertThat(world.item(50).text("c")).isEqualTo(BRAND);
    }

    @Test
    void aHistoryIsTheHashOfItsEntries() {
        SignedBatch shipping = world.batch("brand", new ShipStatement(items(5, 5), SHOP, EventDetails.none()));
        String before = world.item(5).text("h");
        assertThat(world.execute(shipping)).isEmpty();
        Hash leaf = MerkleLogTree.leafHash(shipping.entries().get(0));
        assertThat(world.item(5).text("h"))
                .isEqualTo(
                        Hash.tagged(DomainSeparationTag.HIST, Hash.hex(before).bytes(), leaf.bytes())
                                .hex());
    }

    @Test
    void aRefusedBatchLeavesNoTrace() {
        Hash before = world.state.seal();
        Optional<BatchRefusal> refusal = world.execute(world.batch(
                "brand",
                new ShipStatement(items(0, 9), SHOP, EventDetails.none()),
                new ShipStatement(items(5, 5), CARRIER, EventDetails.none())));
        assertThat(refusal).contains(new BatchRefusal(RefusalReason.STATE, 1, "an item is under way"));
        assertThat(world.state.seal()).isEqualTo(before);
    }

    @Test
    void aKeyNobodyKnowsIsRefused() {
        assertThat(world.refused("stranger", new RevokeAuthorisationStatement(id("x"))))
                .isEqualTo(RefusalReason.KEY);
    }

    @Test
    void anIntroductionWithoutOperatorsOrByAnotherIsRefused() {
        assertThat(world.refused("newcomer", party("newcomer"))).isEqualTo(RefusalReason.KEY);
        assertThat(world.refused("newcomer", approved(party("other")))).isEqualTo(RefusalReason.KEY);
        NewPartyStatement stolen = NewPartyStatement.partner(
                id("newcomer"),
                hash("c"),
                id("newcomer key"),
                key("victim").publicKey().base64());
        assertThat(world.refused("newcomer", approved(stolen))).isEqualTo(RefusalReason.SIGNATURE);
        world.allowed("newcomer", approved(party("newcomer")));
    }

    @Test
    void aRegisteredPartyRelaysTheIntroductionOfAnother() {
        assertThat(world.refused("brand", party("newcomer"))).isEqualTo(RefusalReason.APPROVALS);
        world.allowed("brand", approved(party("newcomer")));
        assertThat(world.refused("brand", approved(party("newcomer")))).isEqualTo(RefusalReason.EXISTS);
    }

    @Test
    void aWrongSignatureIsRefused() {
        SignedBatch forged = world.batch(
                "shop", world.time + 1, world.nextNonce(), key("thief"), new RevokeAuthorisationStatement(id("x")));
        assertThat(world.refused(forged)).isEqualTo(RefusalReason.SIGNATURE);
    }

    @Test
    void aBatchOutOfItsTimeIsRefused() {
        String nonce = world.nextNonce();
        ShipStatement ship = new ShipStatement(items(0, 0), SHOP, EventDetails.none());
        assertThat(world.refused(world.batch("brand", world.time - 1, nonce, key("brand"), ship)))
                .isEqualTo(RefusalReason.EXPIRED);
        assertThat(world.refused(world.batch("brand", world.time + 600_002, nonce, key("brand"), ship)))
                .isEqualTo(RefusalReason.TTL);
        assertThat(world.execute(world.batch("brand", world.time, nonce, key("brand"), ship)))
                .isEmpty();
    }

    @Test
    void aNonceIsUsedOnce() {
        String nonce = world.nextNonce();
        ShipStatement ship = new ShipStatement(items(0, 0), SHOP, EventDetails.none());
        ShipStatement other = new ShipStatement(items(1, 1), SHOP, EventDetails.none());
        assertThat(world.execute(world.batch("brand", world.time + 100, nonce, key("brand"), ship)))
                .isEmpty();
        assertThat(world.refused(world.batch("brand", world.time + 200, nonce, key("brand"), other)))
                .isEqualTo(RefusalReason.REPLAY);
        assertThat(world.refused(world.batch("shop", world.time + 200, nonce, key("shop"), other)))
                .isEqualTo(RefusalReason.NOT_AUTHORISED);
    }

    @Test
    void aBrandsNewKeyIsActiveAfter72HoursUnlessTheOldOneVetoes() {
        NewKeyStatement added = new NewKeyStatement(
                List.of(), BRAND, id("brand2 key"), key("brand2").publicKey().base64());
        world.allowed("shop", approved(added));
        var signer = new com.jitrace.chain.signing.BatchSigner(
                world.genesis.chainId(), BRAND, id("brand2 key"), key("brand2"));
        ShipStatement ship = new ShipStatement(items(0, 0), SHOP, EventDetails.none());
        assertThat(world.refused(signer.sign(world.nextNonce(), world.time + 50, List.of(ship))))
                .isEqualTo(RefusalReason.KEY);
        world.time += 72 * 3_600_000L;
        assertThat(world.execute(signer.sign(world.nextNonce(), world.time + 50, List.of(ship))))
                .isEmpty();
        assertThat(world.refused("brand", new KeyVetoStatement(id("brand2 key"))))
                .isEqualTo(RefusalReason.STATE);
        NewKeyStatement third = new NewKeyStatement(
                List.of(), BRAND, id("brand3 key"), key("brand3").publicKey().base64());
        world.allowed("shop", approved(third));
        world.allowed("brand", new KeyVetoStatement(id("brand3 key")));
        assertThat(world.refused("brand", new KeyVetoStatement(id("brand3 key"))))
                .isEqualTo(RefusalReason.STATE);
    }

    @Test
    void aRevokedKeyStopsAtOnce() {
        KeyRevocationStatement revocation = new KeyRevocationStatement(List.of(), SHOP, id("shop key"), world.time - 5);
        assertThat(world.refused("brand", revocation)).isEqualTo(RefusalReason.APPROVALS);
        world.allowed("brand", approved(revocation));
        assertThat(world.refused("shop", new RevokeAuthorisationStatement(id("x"))))
                .isEqualTo(RefusalReason.KEY);
        assertThat(world.refused("brand", approved(revocation))).isEqualTo(RefusalReason.STATE);
    }

    @Test
    void aGtinBelongsToOneBrand() {
        world.allowed(
                "brand2",
                approved(NewPartyStatement.brand(
                        id("brand2"),
                        "Other",
                        List.of(),
                        id("brand2 key"),
                        key("brand2").publicKey().base64())));
        ProductStatement claim = new ProductStatement(id("p2"), Optional.of(hash("gtin")), Optional.empty(), hash("s"));
        assertThat(world.refused("brand2", claim)).isEqualTo(RefusalReason.EXISTS);
        ProductStatement other = new ProductStatement(PRODUCT, Optional.empty(), Optional.empty(), hash("s"));
        assertThat(world.refused("brand2", other)).isEqualTo(RefusalReason.NOT_AUTHORISED);
        assertThat(world.refused("shop", new ProductStatement(id("p3"), Optional.empty(), Optional.empty(), hash("s"))))
                .isEqualTo(RefusalReason.NOT_AUTHORISED);
        world.allowed("brand", new ProductStatement(PRODUCT, Optional.empty(), Optional.empty(), hash("version 2")));
        assertThat(world.state.value("product." + PRODUCT).orElseThrow().text("sheet"))
                .isEqualTo(hash("version 2"));
    }

    @Test
    void codesAreIssuedWithinTheLicenceOnly() {
        assertThat(world.refused("brand", issue(REF, 1))).isEqualTo(RefusalReason.EXISTS);
        assertThat(world.refused("brand", issue("AAAAA", 901))).isEqualTo(RefusalReason.LICENCE_EXCEEDED);
        assertThat(world.refused("brand", issue("AAAAA", 500), issue("BBBBB", 401)))
                .isEqualTo(RefusalReason.LICENCE_EXCEEDED);
        world.allowed("brand", issue("AAAAA", 900));
        assertThat(world.refused("brand", issue("BBBBB", 1))).isEqualTo(RefusalReason.LICENCE_EXCEEDED);
        assertThat(world.refused("shop", issue("BBBBB", 1))).isEqualTo(RefusalReason.NOT_AUTHORISED);
        assertThat(world.refused(
                        "brand",
                        new IssueCodesStatement("BBBBB", BRAND, 1, World.LICENCE, id("no product"), hash("root"))))
                .isEqualTo(RefusalReason.UNKNOWN);
        world.time += 2_000_000;
        assertThat(world.refused("brand", issue("BBBBB", 1))).isEqualTo(RefusalReason.LICENCE);
    }

    @Test
    void aLicenceNeedsOperatorsAndABrand() {
        var second = new com.jitrace.chain.entry.CodeLicenceStatement(List.of(), id("l2"), BRAND, 5, World.START * 2);
        var shops = new com.jitrace.chain.entry.CodeLicenceStatement(List.of(), id("l2"), SHOP, 5, World.START * 2);
        assertThat(world.refused("brand", second)).isEqualTo(RefusalReason.APPROVALS);
        assertThat(world.refused("brand", approved(shops))).isEqualTo(RefusalReason.FIELD);
        assertThat(world.refused("brand", approved(licence(9)))).isEqualTo(RefusalReason.EXISTS);
        world.allowed("brand", approved(second));
    }

    @Test
    void onlyTheCustodianShipsAndOnlyTheAddresseeReceives() {
        EventDetails carrier = EventDetails.none().withAuth(AUTH_CARRIER);
        assertThat(world.refused("carrier", new ShipStatement(items(0, 0), SHOP, carrier)))
                .isEqualTo(RefusalReason.CUSTODY);
        world.allowed("brand", new ShipStatement(items(0, 0), SHOP, EventDetails.none()));
        assertThat(world.refused("carrier", new ReceiveStatement(items(0, 0), carrier)))
                .isEqualTo(RefusalReason.CUSTODY);
        assertThat(world.refused("brand", new ShipStatement(items(0, 0), CARRIER, EventDetails.none())))
                .isEqualTo(RefusalReason.STATE);
        assertThat(world.refused("brand", new ShipStatement(items(1, 1), id("nobody"), EventDetails.none())))
                .isEqualTo(RefusalReason.UNKNOWN);
        assertThat(world.refused("brand", new ReleaseStatement(items(0, 0), Optional.empty(), EventDetails.none())))
                .isEqualTo(RefusalReason.STATE);
        assertThat(world.refused("brand", new ShipStatement(items(99, 100), SHOP, EventDetails.none())))
                .isEqualTo(RefusalReason.FIELD);
    }

    @Test
    void anEventLongAgoOrInTheFutureIsRefused() {
        EventDetails old = EventDetails.none().withAt(world.time - 72 * 3_600_000L - 1);
        EventDetails ahead = EventDetails.none().withAt(world.time + 10 * 60_000L);
        assertThat(world.refused("brand", new ShipStatement(items(0, 0), SHOP, old)))
                .isEqualTo(RefusalReason.FIELD);
        assertThat(world.refused("brand", new ShipStatement(items(0, 0), SHOP, ahead)))
                .isEqualTo(RefusalReason.FIELD);
    }

    @Test
    void whatIsRecalledIsNotSoldUntilTheRecallIsLifted() {
        shipToShop(0, 9);
        SellStatement sale = new SellStatement(items(0, 0), SHOP_PARIS);
        Optional<String> none = Optional.empty();
        for (RecallScope scope : List.of(
                new RecallScope.OfProduct(PRODUCT),
                new RecallScope.OfBatch(REF),
                new RecallScope.OfItems(((com.jitrace.chain.entry.EventGoods.Loose) items(0, 3)).items()))) {
            assertThat(world.refused("brand", new LiftRecallStatement(scope, none, none)))
                    .isEqualTo(RefusalReason.STATE);
            assertThat(world.refused("shop", new RecallStatement(scope, none, none)))
                    .isEqualTo(RefusalReason.NOT_AUTHORISED);
            world.allowed("brand", new RecallStatement(scope, Optional.of("glass"), none));
            assertThat(world.refused("shop", sale)).isEqualTo(RefusalReason.RECALLED);
            world.allowed("brand", new LiftRecallStatement(scope, none, none));
        }
        world.allowed("shop", sale);
    }

    @Test
    void aRecalledLotIsNotSold() {
        RecallScope lot = new RecallScope.OfLot(id("lot"));
        world.allowed("brand", new LotStatement(id("lot"), PRODUCT, Optional.empty()));
        assertThat(world.refused("brand", new LotStatement(id("lot"), PRODUCT, Optional.empty())))
                .isEqualTo(RefusalReason.EXISTS);
        world.allowed("brand", issue("AAAAA", 3));
        world.allowed(
                "brand",
                new ReleaseStatement(
                        com.jitrace.chain.entry.EventGoods.items("AAAAA", com.jitrace.chain.entry.IndexRanges.of(0, 2)),
                        Optional.of(id("lot")),
                        EventDetails.none()));
        world.allowed("brand", new RecallStatement(lot, Optional.empty(), Optional.empty()));
        assertThat(world.refused(
                        "brand",
                        new SellStatement(
                                com.jitrace.chain.entry.EventGoods.items(
                                        "AAAAA", com.jitrace.chain.entry.IndexRanges.of(1, 1)),
                                EventDetails.none().withPlace(EventPlace.of("FR-IDF")))))
                .isEqualTo(RefusalReason.RECALLED);
    }

    @Test
    void cancelledItemsAreGoneForGood() {
        shipToShop(0, 9);
        world.allowed("brand", new CancelStatement(items(0, 1), EventDetails.none()));
        assertThat(world.item(0).text("s")).isEqualTo("cancelled");
        assertThat(world.refused("brand", new CancelStatement(items(0, 0), EventDetails.none())))
                .isEqualTo(RefusalReason.STATE);
        assertThat(world.refused("shop", new SellStatement(items(0, 0), SHOP_PARIS)))
                .isEqualTo(RefusalReason.STATE);
        assertThat(world.refused(
                        "carrier",
                        new CancelStatement(items(2, 2), EventDetails.none().withAuth(AUTH_CARRIER))))
                .isEqualTo(RefusalReason.CUSTODY);
    }
}
