package com.jitrace.chain.ledger;

import static com.jitrace.chain.ledger.World.BRAND;
import static com.jitrace.chain.ledger.World.CARRIER;
import static com.jitrace.chain.ledger.World.PRODUCT;
import static com.jitrace.chain.ledger.World.REF;
import static com.jitrace.chain.ledger.World.SHOP;
import static com.jitrace.chain.ledger.World.approved;
import static com.jitrace.chain.ledger.World.auth;
import static com.jitrace.chain.ledger.World.hash;
import static com.jitrace.chain.ledger.World.id;
import static com.jitrace.chain.ledger.World.items;
import static com.jitrace.chain.ledger.World.key;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.entry.AssembleStatement;
import com.jitrace.chain.entry.AssemblyStatement.Parts;
import com.jitrace.chain.entry.AssemblyStatement.Quantity;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.AuthoriseStatement;
import com.jitrace.chain.entry.CancelStatement;
import com.jitrace.chain.entry.ChainLimits;
import com.jitrace.chain.entry.CodeLicenceStatement;
import com.jitrace.chain.entry.CountedPartsStatement;
import com.jitrace.chain.entry.DestroyStatement;
import com.jitrace.chain.entry.DisassembleStatement;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.EventPlace;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.IssueCodesStatement;
import com.jitrace.chain.entry.ItemReference;
import com.jitrace.chain.entry.LotStatement;
import com.jitrace.chain.entry.NewPartyStatement;
import com.jitrace.chain.entry.PackGoodsStatement;
import com.jitrace.chain.entry.PackingStatement.Contents;
import com.jitrace.chain.entry.ProductStatement;
import com.jitrace.chain.entry.ReceiveStatement;
import com.jitrace.chain.entry.RefusalReason;
import com.jitrace.chain.entry.ReleaseStatement;
import com.jitrace.chain.entry.RevokeAuthorisationStatement;
import com.jitrace.chain.entry.SellStatement;
import com.jitrace.chain.entry.ShipStatement;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class AssemblyRulesTest {
    private static final EventDetails NONE = EventDetails.none();
    private static final String LOT = id("lot of screws");
    private static final ItemReference CAR = new ItemReference(REF, 50);
    private final World world = new World().started();

    @BeforeEach
    void aLotOfScrews() {
        world.allowed("brand", new LotStatement(LOT, PRODUCT, Optional.empty()));
        world.allowed(
                "brand",
                auth(
                        id("shop parts"),
                        SHOP,
                        AuthorisableAct.ASSEMBLE,
                        AuthorisableAct.DISASSEMBLE,
                        AuthorisableAct.RECEIVE,
                        AuthorisableAct.SHIP,
                        AuthorisableAct.STOCK));
    }

    private static Parts parts(int first, int last) {
        return new Parts(((EventGoods.Loose) items(first, last)).items(), List.of());
    }

    private static Parts screws(long qty) {
        return new Parts(List.of(), List.of(new Quantity(LOT, qty)));
    }

    private static CountedPartsStatement flow(CountedPartsStatement.Flow flow, long qty) {
        return new CountedPartsStatement(LOT, flow, qty, Optional.empty(), NONE);
    }

    private static CountedPartsStatement over(long qty, String to) {
        return new CountedPartsStatement(LOT, CountedPartsStatement.Flow.OVER, qty, Optional.of(to), NONE);
    }

    private long stock(String holder) {
        return world.state
                .value("stock." + LOT + "." + holder)
                .map(v -> v.whole("qty"))
                .orElse(0L);
    }

    @Test
    void partsAreConsumedByAnItemAndComeBack() {
        world.allowed("brand", new AssembleStatement(CAR, parts(0, 3), NONE));
        assertThat(world.item(2).text("s")).isEqualTo("consumed");
        assertThat(world.item(2).text("u")).isEqualTo("7F3KQ/50");
        assertThat(world.item(50).text("s")).isEqualTo("released");
        world.allowed("brand", new DisassembleStatement(CAR, parts(2, 3), NONE));
        assertThat(world.item(2).text("s")).isEqualTo("released");
        assertThat(world.item(2).text("c")).isEqualTo(BRAND);
        assertThat(world.item(2).get("u")).isEmpty();
        assertThat(world.item(1).text("s")).isEqualTo("consumed");
        assertThat(world.item(50).whole("n")).isEqualTo(3);
    }

    @Test
    void aConsumedPartIsNoLongerAnItemOfItsOwn() {
        world.allowed("brand", new AssembleStatement(CAR, parts(0, 3), NONE));
        assertThat(world.refused("brand", new ShipStatement(items(0, 0), SHOP, NONE)))
                .isEqualTo(RefusalReason.STATE);
        assertThat(world.refused("brand", new SellStatement(items(0, 0), NONE.withPlace(EventPlace.of("FR-IDF")))))
                .isEqualTo(RefusalReason.STATE);
        assertThat(world.refused("brand", new AssembleStatement(new ItemReference(REF, 51), parts(0, 0), NONE)))
                .isEqualTo(RefusalReason.STATE);
        assertThat(world.refused("brand", new AssembleStatement(new ItemReference(REF, 0), parts(60, 60), NONE)))
                .isEqualTo(RefusalReason.STATE);
        assertThat(world.refused(
                        "brand", new PackGoodsStatement(id("case"), Contents.of((EventGoods.Loose) items(0, 0)), NONE)))
                .isEqualTo(RefusalReason.STATE);
        world.allowed("brand", new CancelStatement(items(0, 0), NONE));
        assertThat(world.item(0).text("u")).isEqualTo("7F3KQ/50");
        assertThat(world.refused("brand", new CancelStatement(items(0, 0), NONE)))
                .isEqualTo(RefusalReason.STATE);
        assertThat(world.refused("brand", new DisassembleStatement(CAR, parts(0, 0), NONE)))
                .isEqualTo(RefusalReason.STATE);
    }

    @Test
    void partsComeOutOnceAndOnlyOfTheItemTheyAreIn() {
        world.allowed("brand", new AssembleStatement(CAR, parts(0, 3), NONE));
        assertThat(world.refused("brand", new DisassembleStatement(new ItemReference(REF, 51), parts(0, 0), NONE)))
                .isEqualTo(RefusalReason.STATE);
        world.allowed("brand", new DisassembleStatement(CAR, parts(0, 0), NONE));
        assertThat(world.refused("brand", new DisassembleStatement(CAR, parts(0, 0), NONE)))
                .isEqualTo(RefusalReason.STATE);
    }

    @Test
    void partsTravelInsideTheirItem() {
        EventDetails shop = NONE.withAuth(id("shop parts"));
        world.allowed("brand", new AssembleStatement(CAR, parts(0, 3), NONE));
        world.allowed("brand", new ShipStatement(items(50, 50), SHOP, NONE));
        assertThat(world.refused("brand", new DisassembleStatement(CAR, parts(0, 0), NONE)))
                .isEqualTo(RefusalReason.STATE);
        world.allowed("shop", new ReceiveStatement(items(50, 50), shop));
        assertThat(world.refused("brand", new DisassembleStatement(CAR, parts(0, 0), NONE)))
                .isEqualTo(RefusalReason.CUSTODY);
        world.allowed("shop", new DisassembleStatement(CAR, parts(0, 0), shop));
        assertThat(world.item(0).text("c")).isEqualTo(SHOP);
        assertThat(world.refused("shop", new AssembleStatement(CAR, parts(5, 5), shop)))
                .isEqualTo(RefusalReason.CUSTODY);
    }

    @Test
    void anItemIsNotBuiltIntoItselfNorIntoOneThatIsPacked() {
        assertThat(world.refused("brand", new AssembleStatement(CAR, parts(49, 51), NONE)))
                .isEqualTo(RefusalReason.FIELD);
        world.allowed("brand", new PackGoodsStatement(id("case"), Contents.of((EventGoods.Loose) items(50, 60)), NONE));
        assertThat(world.refused("brand", new AssembleStatement(CAR, parts(0, 0), NONE)))
                .isEqualTo(RefusalReason.STATE);
        world.allowed("brand", new AssembleStatement(new ItemReference(REF, 70), parts(55, 55), NONE));
        assertThat(world.item(55).text("u")).isEqualTo("7F3KQ/70");
    }

    @Test
    void stockComesInGoesOutAndIsHandedOverButNeverBelowNothing() {
        assertThat(world.refused("brand", flow(CountedPartsStatement.Flow.OUT, 1)))
                .isEqualTo(RefusalReason.STOCK);
        world.allowed(
                "brand",
                flow(CountedPartsStatement.Flow.IN, 100),
                flow(CountedPartsStatement.Flow.OUT, 10),
                over(40, SHOP));
        assertThat(stock(BRAND)).isEqualTo(50);
        assertThat(stock(SHOP)).isEqualTo(40);
        assertThat(world.refused("brand", over(51, SHOP))).isEqualTo(RefusalReason.STOCK);
        assertThat(world.refused("brand", over(30, SHOP), over(30, CARRIER))).isEqualTo(RefusalReason.STOCK);
        assertThat(world.refused("brand", over(1, id("nobody")))).isEqualTo(RefusalReason.UNKNOWN);
        assertThat(world.refused(
                        "brand",
                        new CountedPartsStatement(id("x"), CountedPartsStatement.Flow.IN, 1, Optional.empty(), NONE)))
                .isEqualTo(RefusalReason.UNKNOWN);
        assertThat(world.refused("shop", over(1, BRAND))).isEqualTo(RefusalReason.NOT_AUTHORISED);
        world.allowed(
                "shop",
                new CountedPartsStatement(
                        LOT,
                        CountedPartsStatement.Flow.OVER,
                        40,
                        Optional.of(CARRIER),
                        NONE.withAuth(id("shop parts"))));
        assertThat(stock(SHOP)).isZero();
        assertThat(stock(CARRIER)).isEqualTo(40);
    }

    @Test
    void quantitiesDoNotOverflow() {
        world.allowed("brand", flow(CountedPartsStatement.Flow.IN, ChainLimits.NUMBER_MAX));
        assertThat(world.refused("brand", flow(CountedPartsStatement.Flow.IN, 1)))
                .isEqualTo(RefusalReason.STOCK);
        assertThat(world.refused("brand", flow(CountedPartsStatement.Flow.IN, ChainLimits.NUMBER_MAX)))
                .isEqualTo(RefusalReason.STOCK);
        world.allowed("brand", over(ChainLimits.NUMBER_MAX, BRAND));
        assertThat(stock(BRAND)).isEqualTo(ChainLimits.NUMBER_MAX);
    }

    @Test
    void screwsAreConsumedByAnItemAndOnlyAsManyComeBack() {
        world.allowed("brand", flow(CountedPartsStatement.Flow.IN, 10));
        assertThat(world.refused("brand", new AssembleStatement(CAR, screws(11), NONE)))
                .isEqualTo(RefusalReason.STOCK);
        world.allowed("brand", new AssembleStatement(CAR, screws(8), NONE));
        assertThat(stock(BRAND)).isEqualTo(2);
        assertThat(stock("7F3KQ/50")).isEqualTo(8);
        world.allowed("brand", new DisassembleStatement(CAR, screws(5), NONE));
        assertThat(world.refused("brand", new DisassembleStatement(CAR, screws(4), NONE)))
                .isEqualTo(RefusalReason.STOCK);
        assertThat(stock(BRAND)).isEqualTo(7);
        assertThat(world.refused(
                        "brand",
                        new AssembleStatement(CAR, new Parts(List.of(), List.of(new Quantity(id("x"), 1))), NONE)))
                .isEqualTo(RefusalReason.UNKNOWN);
    }

    @Test
    void whatIsNotThereOrNobodyMayBuildInIsRefused() {
        world.allowed("brand", flow(CountedPartsStatement.Flow.IN, 10));
        assertThat(world.refused("brand", new AssembleStatement(CAR, screws(11), NONE)))
                .as("more consumed than received")
                .isEqualTo(RefusalReason.STOCK);
        world.allowed("brand", new AssembleStatement(CAR, parts(0, 0), NONE));
        assertThat(world.refused("brand", new AssembleStatement(new ItemReference(REF, 51), parts(0, 0), NONE)))
                .as("in two products")
                .isEqualTo(RefusalReason.STATE);
        world.allowed("brand", new DestroyStatement(items(5, 5), NONE));
        assertThat(world.refused("brand", new AssembleStatement(CAR, parts(5, 5), NONE)))
                .as("scrapped")
                .isEqualTo(RefusalReason.STATE);
        EventDetails shop = NONE.withAuth(id("shop parts"));
        world.allowed("brand", new ShipStatement(items(10, 13), SHOP, NONE));
        world.allowed("shop", new ReceiveStatement(items(10, 13), shop));
        world.allowed("shop", new AssembleStatement(new ItemReference(REF, 10), parts(11, 11), shop));
        world.allowed("brand", new RevokeAuthorisationStatement(id("shop parts")));
        assertThat(world.refused("shop", new AssembleStatement(new ItemReference(REF, 10), parts(12, 12), shop)))
                .as("by a supplier whose authorisation was revoked")
                .isEqualTo(RefusalReason.AUTH_REVOKED);
        assertThat(world.item(12).text("s")).isEqualTo("released");
        assertThat(stock(BRAND)).isEqualTo(10);
        System.out.println(
                "parts refused: more consumed than received STOCK, one part in two products STATE, a scrapped part"
                        + " STATE, by a revoked supplier AUTH_REVOKED: refused by the chain");
    }

    @Test
    void partsOfAnotherBrandNeedItsAuthorisation() {
        world.allowed(
                "maker",
                approved(NewPartyStatement.brand(
                        id("maker"),
                        "Maker",
                        List.of(),
                        id("maker key"),
                        key("maker").publicKey().base64())));
        world.allowed(
                "maker",
                approved(new CodeLicenceStatement(List.of(), id("maker licence"), id("maker"), 5, World.START * 2)),
                new ProductStatement(id("maker product"), Optional.empty(), Optional.empty(), hash("s")),
                new IssueCodesStatement("AAAAA", id("maker"), 5, id("maker licence"), id("maker product"), hash("r")),
                new ReleaseStatement(EventGoods.items("AAAAA", IndexRanges.of(0, 4)), Optional.empty(), NONE));
        ItemReference machine = new ItemReference("AAAAA", 0);
        world.allowed("brand", new ShipStatement(items(0, 9), id("maker"), NONE));
        world.allowed("brand", auth(id("maker auth"), id("maker"), AuthorisableAct.ASSEMBLE, AuthorisableAct.RECEIVE));
        EventDetails maker = NONE.withAuth(id("maker auth"));
        world.allowed("maker", new ReceiveStatement(items(0, 9), maker));
        assertThat(world.refused("maker", new AssembleStatement(machine, parts(0, 0), NONE)))
                .isEqualTo(RefusalReason.NOT_AUTHORISED);
        world.allowed(
                "brand",
                new ProductStatement(id("second"), Optional.empty(), Optional.empty(), hash("s")),
                new AuthoriseStatement(
                        id("second only"),
                        id("maker"),
                        List.of(id("second")),
                        List.of("*"),
                        List.of(AuthorisableAct.ASSEMBLE),
                        0,
                        World.START * 2,
                        Optional.empty()));
        assertThat(world.refused(
                        "maker", new AssembleStatement(machine, parts(0, 0), NONE.withAuth(id("second only")))))
                .isEqualTo(RefusalReason.AUTH_PRODUCT);
        world.allowed("maker", new AssembleStatement(machine, parts(0, 0), maker));
        assertThat(world.refused("maker", new DisassembleStatement(machine, parts(0, 0), maker)))
                .isEqualTo(RefusalReason.AUTH_ACT);
    }
}
