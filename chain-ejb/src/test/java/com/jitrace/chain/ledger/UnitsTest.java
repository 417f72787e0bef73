package com.jitrace.chain.ledger;

import static com.jitrace.chain.ledger.World.BRAND;
import static com.jitrace.chain.ledger.World.CARRIER;
import static com.jitrace.chain.ledger.World.PRODUCT;
import static com.jitrace.chain.ledger.World.REF;
import static com.jitrace.chain.ledger.World.SHOP;
import static com.jitrace.chain.ledger.World.auth;
import static com.jitrace.chain.ledger.World.hash;
import static com.jitrace.chain.ledger.World.id;
import static com.jitrace.chain.ledger.World.items;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.CancelStatement;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.EventPlace;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.IssueCodesStatement;
import com.jitrace.chain.entry.ItemReference;
import com.jitrace.chain.entry.LiftRecallStatement;
import com.jitrace.chain.entry.ObserveStatement;
import com.jitrace.chain.entry.OwnerClaimStatement;
import com.jitrace.chain.entry.PackGoodsStatement;
import com.jitrace.chain.entry.PackingStatement.Contents;
import com.jitrace.chain.entry.ProductStatement;
import com.jitrace.chain.entry.RecallScope;
import com.jitrace.chain.entry.RecallStatement;
import com.jitrace.chain.entry.ReceiveStatement;
import com.jitrace.chain.entry.RefusalReason;
import com.jitrace.chain.entry.ReleaseStatement;
import com.jitrace.chain.entry.SellStatement;
import com.jitrace.chain.entry.ShipStatement;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.entry.UnpackStatement;
import com.jitrace.chain.merkle.DomainSeparationTag;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class UnitsTest {
    private static final EventDetails NONE = EventDetails.none();
    private static final EventDetails AT_SHOP = NONE.withAuth(id("shop units")).withPlace(EventPlace.of("FR-IDF"));
    private final World world = new World().started();

    @BeforeEach
    void theShopMayPack() {
        world.allowed(
                "brand",
                auth(
                        id("shop units"),
                        SHOP,
                        AuthorisableAct.OBSERVE,
                        AuthorisableAct.PACK,
                        AuthorisableAct.RECEIVE,
                        AuthorisableAct.SELL,
                        AuthorisableAct.SHIP,
                        AuthorisableAct.UNPACK));
    }

    private static Contents some(int first, int last) {
        return Contents.of((EventGoods.Loose) items(first, last));
    }

    private static PackGoodsStatement pack(String unit, int first, int last) {
        return new PackGoodsStatement(id(unit), some(first, last), NONE);
    }

    private static PackGoodsStatement pack(String unit, String... units) {
        String[] ids = java.util.Arrays.stream(units).map(World::id).sorted().toArray(String[]::new);
        return new PackGoodsStatement(id(unit), Contents.of(ids), NONE);
    }

    private static EventGoods unit(String name) {
        return EventGoods.unit(id(name));
    }

    /** Items 0 to 9 in a case on a pallet, received by the shop. */
    private void palletAtTheShop() {
        world.allowed("brand", pack("case", 0, 9), pack("pallet", "case"));
        world.allowed("brand", new ShipStatement(unit("pallet"), SHOP, NONE));
        world.allowed("shop", new ReceiveStatement(unit("pallet"), AT_SHOP));
    }

    @Test
    void aPalletMovesWithOneKeyAndItsItemsAreWhereItIs() {
        world.allowed("brand", pack("case", 0, 9), pack("pallet", "case"));
        var packed = world.item(3);
        world.allowed("brand", new ShipStatement(unit("pallet"), SHOP, NONE));
        assertThat(world.unit("pallet").text("to")).isEqualTo(SHOP);
        world.allowed("shop", new ReceiveStatement(unit("pallet"), AT_SHOP));
        assertThat(world.item(3)).isEqualTo(packed);
        assertThat(packed.text("u")).isEqualTo(id("case"));
        assertThat(world.unit("case").text("in")).isEqualTo(id("pallet"));
        assertThat(world.unit("pallet").text("c")).isEqualTo(SHOP);
        assertThat(world.unit("pallet").text("r")).isEqualTo("FR-IDF");
        assertThat(world.unit("pallet").texts("products")).containsExactly(PRODUCT);
        assertThat(world.unit("pallet").whole("n")).isEqualTo(3);
        world.allowed("shop", new SellStatement(items(3, 3), AT_SHOP));
        assertThat(world.item(3).text("s")).isEqualTo("sold");
        assertThat(world.item(3).text("c")).isEqualTo(SHOP);
        assertThat(world.item(3).get("u")).isEmpty();
        assertThat(world.item(4).text("u")).isEqualTo(id("case"));
    }

    @Test
    void whoDoesNotHoldTheTopmostUnitHoldsNothingInIt() {
        palletAtTheShop();
        assertThat(world.refused("brand", new ShipStatement(items(0, 0), CARRIER, NONE)))
                .isEqualTo(RefusalReason.CUSTODY);
        assertThat(world.refused("brand", new SellStatement(items(0, 0), NONE.withPlace(EventPlace.of("FR-IDF")))))
                .isEqualTo(RefusalReason.CUSTODY);
        assertThat(world.refused("brand", new ShipStatement(unit("pallet"), CARRIER, NONE)))
                .isEqualTo(RefusalReason.CUSTODY);
        assertThat(world.refused("brand", new UnpackStatement(id("case"), some(0, 0), NONE)))
                .isEqualTo(RefusalReason.CUSTODY);
        assertThat(world.refused("brand", pack("pallet", 20, 20))).isEqualTo(RefusalReason.CUSTODY);
        assertThat(world.refused("carrier", new ReceiveStatement(unit("pallet"), NONE.withAuth(World.AUTH_CARRIER))))
                .isEqualTo(RefusalReason.CUSTODY);
    }

    @Test
    void aShippedPackedItemLeavesItsUnit() {
        palletAtTheShop();
        world.allowed("shop", new ShipStatement(items(5, 5), CARRIER, AT_SHOP));
        assertThat(world.item(5).get("u")).isEmpty();
        assertThat(world.item(5).text("c")).isEqualTo(SHOP);
        assertThat(world.item(5).text("to")).isEqualTo(CARRIER);
        assertThat(world.refused("shop", new UnpackStatement(id("case"), some(5, 5), AT_SHOP)))
                .isEqualTo(RefusalReason.STATE);
    }

    @Test
    void anInnerUnitIsNeitherShippedNorReceivedNorPackedAgain() {
        world.allowed("brand", pack("case", 0, 9), pack("pallet", "case"), pack("other", 10, 11));
        assertThat(world.refused("brand", new ShipStatement(unit("case"), SHOP, NONE)))
                .isEqualTo(RefusalReason.STATE);
        assertThat(world.refused("brand", pack("other", "case"))).isEqualTo(RefusalReason.STATE);
        assertThat(world.refused("brand", pack("case", 12, 12))).isEqualTo(RefusalReason.STATE);
        world.allowed("brand", new ShipStatement(unit("pallet"), SHOP, NONE));
        assertThat(world.refused("shop", new ReceiveStatement(unit("case"), AT_SHOP)))
                .isEqualTo(RefusalReason.STATE);
        assertThat(world.refused("shop", new ReceiveStatement(items(0, 0), AT_SHOP)))
                .isEqualTo(RefusalReason.STATE);
    }

    @Test
    void aUnitNeverContainsItself() {
        world.allowed("brand", pack("a", 0, 0), pack("b", "a"), pack("c", "b"));
        assertThat(world.refused("brand", pack("a", "c"))).isEqualTo(RefusalReason.STATE);
        assertThat(world.refused("brand", pack("a", "b"))).isEqualTo(RefusalReason.STATE);
    }

    @Test
    void whatIsUnderWayIsNeitherPackedNorUnpackedNorSold() {
        world.allowed("brand", pack("case", 0, 9));
        world.allowed(
                "brand", new ShipStatement(unit("case"), SHOP, NONE), new ShipStatement(items(20, 20), SHOP, NONE));
        assertThat(world.refused("brand", pack("case", 10, 10))).isEqualTo(RefusalReason.STATE);
        assertThat(world.refused("brand", pack("new", "case"))).isEqualTo(RefusalReason.STATE);
        assertThat(world.refused("brand", pack("new", 20, 20))).isEqualTo(RefusalReason.STATE);
        assertThat(world.refused("brand", new UnpackStatement(id("case"), some(0, 0), NONE)))
                .isEqualTo(RefusalReason.STATE);
        assertThat(world.refused("brand", new ShipStatement(unit("case"), CARRIER, NONE)))
                .isEqualTo(RefusalReason.STATE);
        assertThat(world.refused("brand", new SellStatement(items(0, 0), NONE.withPlace(EventPlace.of("FR-IDF")))))
                .isEqualTo(RefusalReason.STATE);
        assertThat(world.refused("shop", new SellStatement(items(0, 0), AT_SHOP)))
                .isEqualTo(RefusalReason.CUSTODY);
    }

    @Test
    void onlyReleasedLooseItemsOfTheAuthorArePacked() {
        world.allowed("brand", pack("case", 0, 9), new CancelStatement(items(30, 30), NONE));
        assertThat(world.refused("brand", pack("other", 9, 10))).isEqualTo(RefusalReason.STATE);
        assertThat(world.refused("brand", pack("other", 30, 30))).isEqualTo(RefusalReason.STATE);
        assertThat(world.refused("shop", new PackGoodsStatement(id("other"), some(40, 40), AT_SHOP)))
                .isEqualTo(RefusalReason.CUSTODY);
        assertThat(world.refused("shop", new PackGoodsStatement(id("other"), some(40, 40), NONE)))
                .isEqualTo(RefusalReason.NOT_AUTHORISED);
        assertThat(world.refused("brand", pack("other", "no unit"))).isEqualTo(RefusalReason.UNKNOWN);
        assertThat(world.refused("brand", new UnpackStatement(id("no unit"), some(0, 0), NONE)))
                .isEqualTo(RefusalReason.UNKNOWN);
        assertThat(world.refused("brand", pack("other", 99, 100))).isEqualTo(RefusalReason.FIELD);
    }

    @Test
    void unpackingGivesTheTopmostUnitsCustodian() {
        palletAtTheShop();
        world.allowed("shop", new UnpackStatement(id("case"), some(0, 4), AT_SHOP));
        assertThat(world.item(4).text("c")).isEqualTo(SHOP);
        assertThat(world.item(4).get("u")).isEmpty();
        world.allowed("shop", new UnpackStatement(id("pallet"), Contents.of(id("case")), AT_SHOP));
        assertThat(world.unit("case").text("c")).isEqualTo(SHOP);
        assertThat(world.unit("case").text("r")).isEqualTo("FR-IDF");
        assertThat(world.unit("case").get("in")).isEmpty();
        assertThat(world.refused("shop", new UnpackStatement(id("pallet"), Contents.of(id("case")), AT_SHOP)))
                .isEqualTo(RefusalReason.STATE);
        world.allowed(
                "shop",
                new ShipStatement(unit("case"), CARRIER, AT_SHOP),
                new ShipStatement(items(0, 4), CARRIER, AT_SHOP));
    }

    @Test
    void unitsAreFourDeepAtMost() {
        world.allowed("brand", pack("1", 0, 0), pack("2", "1"), pack("3", "2"), pack("4", "3"));
        assertThat(world.unit("4").whole("d")).isEqualTo(4);
        assertThat(world.refused("brand", pack("5", "4"))).isEqualTo(RefusalReason.LIMIT);
        world.allowed("brand", pack("4", 1, 1), pack("flat", 2, 2));
        world.allowed("brand", pack("4", "flat"));
    }

    @Test
    void aUnitHoldsSixteenProductsAtMost() {
        String refs = "ABCDEFGHJKMNPQRS";
        for (int i = 0; i < refs.length(); i++) {
            String ref = "AAAA" + refs.charAt(i);
            String product = id("product " + i);
            world.allowed(
                    "brand",
                    new ProductStatement(product, Optional.empty(), Optional.empty(), hash("s")),
                    new IssueCodesStatement(ref, BRAND, 1, World.LICENCE, product, hash("root")),
                    new ReleaseStatement(EventGoods.items(ref, IndexRanges.of(0, 0)), Optional.empty(), NONE));
        }
        for (int i = 0; i < 15; i++) {
            world.allowed("brand", new PackGoodsStatement(id("mixed"), of("AAAA" + refs.charAt(i)), NONE));
        }
        world.allowed("brand", pack("mixed", 0, 0));
        Statement seventeenth = new PackGoodsStatement(id("mixed"), of("AAAAS"), NONE);
        assertThat(world.refused("brand", seventeenth)).isEqualTo(RefusalReason.LIMIT);
        world.allowed("brand", new PackGoodsStatement(id("second"), of("AAAAS"), NONE));
        assertThat(world.refused("brand", pack("mixed", "second"))).isEqualTo(RefusalReason.LIMIT);
    }

    private static Contents of(String ref) {
        return Contents.of((EventGoods.Loose) EventGoods.items(ref, IndexRanges.of(0, 0)));
    }

    @Test
    void whatIsInARecalledUnitIsNotSoldEvenWhenItIsTakenOut() {
        palletAtTheShop();
        RecallScope scope = new RecallScope.OfUnit(id("pallet"));
        Optional<String> none = Optional.empty();
        assertThat(world.refused("brand", new LiftRecallStatement(scope, none, none)))
                .isEqualTo(RefusalReason.STATE);
        assertThat(world.refused("shop", new RecallStatement(scope, none, none)))
                .isEqualTo(RefusalReason.NOT_AUTHORISED);
        assertThat(world.refused("brand", new RecallStatement(new RecallScope.OfUnit(id("no unit")), none, none)))
                .isEqualTo(RefusalReason.UNKNOWN);
        world.allowed("brand", new RecallStatement(scope, Optional.of("glass"), none));
        assertThat(world.refused("shop", new SellStatement(items(0, 0), AT_SHOP)))
                .isEqualTo(RefusalReason.RECALLED);
        world.allowed("shop", new UnpackStatement(id("case"), some(0, 0), AT_SHOP));
        assertThat(world.refused("shop", new SellStatement(items(0, 0), AT_SHOP)))
                .isEqualTo(RefusalReason.RECALLED);
        world.allowed("shop", new UnpackStatement(id("pallet"), Contents.of(id("case")), AT_SHOP));
        assertThat(world.unit("case").texts("f")).containsExactly("recalled");
        world.allowed("brand", new LiftRecallStatement(scope, none, none));
        assertThat(world.refused("shop", new SellStatement(items(1, 1), AT_SHOP)))
                .isEqualTo(RefusalReason.RECALLED);
        world.allowed("brand", new LiftRecallStatement(new RecallScope.OfUnit(id("case")), none, none));
        world.allowed("shop", new SellStatement(items(1, 1), AT_SHOP));
        assertThat(world.refused("shop", new SellStatement(items(0, 0), AT_SHOP)))
                .isEqualTo(RefusalReason.RECALLED);
    }

    @Test
    void aRecalledPackedItemIsNotSold() {
        palletAtTheShop();
        world.allowed(
                "brand",
                new RecallStatement(
                        new RecallScope.OfItems(((EventGoods.Loose) items(2, 2)).items()),
                        Optional.empty(),
                        Optional.empty()));
        assertThat(world.item(2).text("u")).isEqualTo(id("case"));
        assertThat(world.refused("shop", new SellStatement(items(2, 2), AT_SHOP)))
                .isEqualTo(RefusalReason.RECALLED);
        world.allowed("shop", new SellStatement(items(3, 3), AT_SHOP));
    }

    @Test
    void whoeverHasAPackedItemInHandMayClaimItOrEndIt() {
        palletAtTheShop();
        ItemReference name = new ItemReference(REF, 1);
        String k = World.key("anna").publicKey().base64();
        byte[] content =
                DomainSeparationTag.CLAIM.before(OwnerClaimStatement.signed(world.genesis.chainId(), name, k, 0));
        String sig = Base64.getEncoder().encodeToString(World.key("anna").sign(content));
        world.allowed("brand", new OwnerClaimStatement(name, Optional.empty(), k, sig));
        assertThat(world.item(1).get("u")).isEmpty();
        assertThat(world.item(1).text("c")).isEqualTo(SHOP);
        world.allowed("brand", new CancelStatement(items(2, 2), NONE));
        assertThat(world.item(2).get("u")).isEmpty();
        assertThat(world.refused("shop", new UnpackStatement(id("case"), some(1, 2), AT_SHOP)))
                .isEqualTo(RefusalReason.STATE);
    }

    @Test
    void aUnitIsObservedWithoutMoving() {
        palletAtTheShop();
        var before = world.unit("pallet");
        world.allowed("shop", new ObserveStatement(unit("pallet"), "temperature", AT_SHOP));
        var after = world.unit("pallet");
        assertThat(after.whole("n")).isEqualTo(before.whole("n") + 1);
        assertThat(after.with("h", before.text("h")).with("n", before.whole("n")))
                .isEqualTo(before);
        assertThat(world.refused("shop", new ObserveStatement(unit("nothing"), "temperature", AT_SHOP)))
                .isEqualTo(RefusalReason.UNKNOWN);
    }

    @Test
    void anAuthorisationMustCoverEveryProductInTheUnit() {
        String other = id("other product");
        world.allowed(
                "brand",
                new ProductStatement(other, Optional.empty(), Optional.empty(), hash("s")),
                new IssueCodesStatement("AAAAA", BRAND, 5, World.LICENCE, other, hash("root")),
                new ReleaseStatement(EventGoods.items("AAAAA", IndexRanges.of(0, 4)), Optional.empty(), NONE),
                pack("mixed", 0, 0),
                new PackGoodsStatement(id("mixed"), of("AAAAA"), NONE),
                new ShipStatement(unit("mixed"), SHOP, NONE));
        world.allowed(
                "brand",
                new com.jitrace.chain.entry.AuthoriseStatement(
                        id("one product"),
                        SHOP,
                        List.of(PRODUCT),
                        List.of("*"),
                        List.of(AuthorisableAct.RECEIVE),
                        0,
                        World.START * 2,
                        Optional.empty()));
        assertThat(world.refused("shop", new ReceiveStatement(unit("mixed"), NONE.withAuth(id("one product")))))
                .isEqualTo(RefusalReason.AUTH_PRODUCT);
        world.allowed("shop", new ReceiveStatement(unit("mixed"), AT_SHOP));
    }
}
