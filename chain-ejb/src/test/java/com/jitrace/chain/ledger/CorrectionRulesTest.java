package com.jitrace.chain.ledger;

import static com.jitrace.chain.ledger.World.BRAND;
import static com.jitrace.chain.ledger.World.CARRIER;
import static com.jitrace.chain.ledger.World.SHOP;
import static com.jitrace.chain.ledger.World.auth;
import static com.jitrace.chain.ledger.World.id;
import static com.jitrace.chain.ledger.World.issue;
import static com.jitrace.chain.ledger.World.items;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.CancelStatement;
import com.jitrace.chain.entry.CanonicalJson;
import com.jitrace.chain.entry.ChainEntryReference;
import com.jitrace.chain.entry.CommissionStatement;
import com.jitrace.chain.entry.CorrectStatement;
import com.jitrace.chain.entry.DestroyStatement;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.EventPlace;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.LotStatement;
import com.jitrace.chain.entry.ObserveStatement;
import com.jitrace.chain.entry.PackGoodsStatement;
import com.jitrace.chain.entry.PackingStatement.Contents;
import com.jitrace.chain.entry.ReceiveStatement;
import com.jitrace.chain.entry.RefusalReason;
import com.jitrace.chain.entry.ReturnStatement;
import com.jitrace.chain.entry.SellStatement;
import com.jitrace.chain.entry.ShipStatement;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.signing.SignedBatch;
import java.util.Optional;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class CorrectionRulesTest {
    private static final EventDetails NONE = EventDetails.none();
    private static final EventDetails AT_SHOP = NONE.withAuth(id("shop all")).withPlace(EventPlace.of("FR-IDF"));
    private final World world = new World().started();

    @BeforeEach
    void theShopMayCorrect() {
        world.allowed(
                "brand",
                auth(
                        id("shop all"),
                        SHOP,
                        AuthorisableAct.CORRECT,
                        AuthorisableAct.DESTROY,
                        AuthorisableAct.RECEIVE,
                        AuthorisableAct.RETURN,
                        AuthorisableAct.SELL,
                        AuthorisableAct.SHIP));
    }

    /** Executes the statement and returns the name of its entry. */
    private ChainEntryReference said(String author, Statement statement) {
        SignedBatch batch = world.batch(author, statement);
        assertThat(world.execute(batch)).isEmpty();
        return new ChainEntryReference(batch.batchId(), 0);
    }

    private static CanonicalJson withoutHistory(CanonicalJson item) {
        return item.without("h").without("n");
    }

    private void takenBack(String author, Statement statement, EventGoods goods, EventDetails details) {
        CanonicalJson before = world.item(0);
        ChainEntryReference entry = said(author, statement);
        assertThat(withoutHistory(world.item(0))).isNotEqualTo(withoutHistory(before));
        world.allowed(author, new CorrectStatement(goods, entry, details));
        assertThat(withoutHistory(world.item(0)))
                .as("%s taken back", statement.type())
                .isEqualTo(withoutHistory(before));
        assertThat(world.item(0).whole("n")).isEqualTo(before.whole("n") + 2);
    }

    @Test
    void theLastEntryIsTakenBackByItsAuthor() {
        EventGoods one = items(0, 0);
        takenBack("brand", new ShipStatement(one, SHOP, NONE), one, NONE);
        takenBack("brand", new CancelStatement(one, NONE), one, NONE);
        takenBack("brand", new DestroyStatement(one, NONE), one, NONE);
        world.allowed("brand", new ShipStatement(one, SHOP, NONE));
        takenBack("shop", new ReceiveStatement(one, AT_SHOP), one, AT_SHOP);
        assertThat(world.item(0).text("c")).isEqualTo(BRAND);
        assertThat(world.item(0).text("to")).isEqualTo(SHOP);
        world.allowed("shop", new ReceiveStatement(one, AT_SHOP));
        takenBack("shop", new SellStatement(one, AT_SHOP), one, AT_SHOP);
    }

    @Test
    void aReturnTakenBackKeepsTheOwnersSequence() {
        world.allowed("brand", new SellStatement(items(0, 0), NONE.withPlace(EventPlace.of("FR-IDF"))));
        CanonicalJson sold = world.item(0);
        ChainEntryReference entry = said("brand", new ReturnStatement(items(0, 0), NONE));
        world.allowed("brand", new CorrectStatement(items(0, 0), entry, NONE));
        assertThat(withoutHistory(world.item(0))).isEqualTo(withoutHistory(sold).with("q", 1));
    }

    @Test
    void aCommissionTakenBackLeavesIssuedCodes() {
        world.allowed("brand", issue("AAAAA", 3), new LotStatement(id("lot"), World.PRODUCT, Optional.empty()));
        EventGoods all = EventGoods.items("AAAAA", IndexRanges.of(0, 2));
        ChainEntryReference entry = said("brand", new CommissionStatement(all, Optional.of(id("lot")), NONE));
        assertThat(world.refused("brand", new CommissionStatement(all, Optional.empty(), NONE)))
                .isEqualTo(RefusalReason.STATE);
        world.allowed("brand", new CorrectStatement(all, entry, NONE));
        world.allowed("brand", new CommissionStatement(all, Optional.empty(), NONE));
    }

    @Test
    void somethingSaidSinceMakesACorrectionARemark() {
        ChainEntryReference entry = said("brand", new ShipStatement(items(0, 1), SHOP, NONE));
        world.allowed("brand", new ObserveStatement(items(0, 0), "inspection", NONE));
        CanonicalJson before = world.item(0);
        world.allowed("brand", new CorrectStatement(items(0, 1), entry, NONE));
        assertThat(withoutHistory(world.item(0))).isEqualTo(withoutHistory(before));
        assertThat(world.item(0).whole("n")).isEqualTo(before.whole("n") + 1);
        assertThat(world.item(1).get("to")).isEmpty();
        CanonicalJson again = world.item(1);
        world.allowed("brand", new CorrectStatement(items(1, 1), entry, NONE));
        assertThat(withoutHistory(world.item(1))).isEqualTo(withoutHistory(again));
    }

    @Test
    void onlyTheAuthorWithinItsAuthorisationCorrectsWithin72Hours() {
        ChainEntryReference entry = said("brand", new ShipStatement(items(0, 0), SHOP, NONE));
        assertThat(world.refused("shop", new CorrectStatement(items(0, 0), entry, AT_SHOP)))
                .isEqualTo(RefusalReason.NOT_AUTHORISED);
        ChainEntryReference received = said("shop", new ReceiveStatement(items(0, 0), AT_SHOP));
        assertThat(world.refused("shop", new CorrectStatement(items(0, 0), received, NONE)))
                .isEqualTo(RefusalReason.NOT_AUTHORISED);
        assertThat(world.refused("shop", new CorrectStatement(items(0, 0), received, NONE.withAuth(World.AUTH_SHOP))))
                .isEqualTo(RefusalReason.AUTH_ACT);
        ChainEntryReference none = new ChainEntryReference(received.batchId(), 1);
        assertThat(world.refused("shop", new CorrectStatement(items(0, 0), none, AT_SHOP)))
                .isEqualTo(RefusalReason.UNKNOWN);
        assertThat(world.refused(
                        "shop", new CorrectStatement(items(0, 0), new ChainEntryReference("0".repeat(64), 0), AT_SHOP)))
                .isEqualTo(RefusalReason.UNKNOWN);
        world.time += 72 * 3_600_000L;
        assertThat(world.refused("shop", new CorrectStatement(items(0, 0), received, AT_SHOP)))
                .isEqualTo(RefusalReason.UNKNOWN);
    }

    @Test
    void goodsFoundInTooManyStatesAreNotPutBack() {
        for (int i = 0; i < 9; i++) {
            for (int n = 0; n < i; n++) {
                world.allowed("brand", new ObserveStatement(items(i, i), "inspection", NONE));
            }
        }
        ChainEntryReference eight = said("brand", new ShipStatement(items(0, 7), SHOP, NONE));
        world.allowed("brand", new CorrectStatement(items(0, 7), eight, NONE));
        assertThat(world.item(5).get("to")).isEmpty();
        ChainEntryReference nine = said("brand", new ShipStatement(items(0, 8), SHOP, NONE));
        assertThat(world.refused("brand", new CorrectStatement(items(0, 8), nine, NONE)))
                .isEqualTo(RefusalReason.STATE);
    }

    @Test
    void whatCameOutOfAUnitStaysOutWhenItsShippingIsTakenBack() {
        world.allowed("brand", new PackGoodsStatement(id("case"), Contents.of((EventGoods.Loose) items(0, 9)), NONE));
        world.allowed("brand", new ShipStatement(EventGoods.unit(id("case")), SHOP, NONE));
        world.allowed("shop", new ReceiveStatement(EventGoods.unit(id("case")), AT_SHOP));
        ChainEntryReference entry = said("shop", new ShipStatement(items(0, 0), CARRIER, AT_SHOP));
        world.allowed("shop", new ShipStatement(EventGoods.unit(id("case")), CARRIER, AT_SHOP));
        world.allowed("shop", new CorrectStatement(items(0, 0), entry, AT_SHOP));
        assertThat(world.item(0).text("c")).isEqualTo(SHOP);
        assertThat(world.item(0).get("u")).isEmpty();
        assertThat(world.item(0).get("to")).isEmpty();
    }

    @Test
    void aUnitsJourneyIsTakenBackLikeAnItems() {
        EventGoods unit = EventGoods.unit(id("case"));
        world.allowed("brand", new PackGoodsStatement(id("case"), Contents.of((EventGoods.Loose) items(0, 9)), NONE));
        ChainEntryReference shipped = said("brand", new ShipStatement(unit, SHOP, NONE));
        ChainEntryReference received = said("shop", new ReceiveStatement(unit, AT_SHOP));
        assertThat(world.refused("brand", new CorrectStatement(unit, received, NONE)))
                .isEqualTo(RefusalReason.NOT_AUTHORISED);
        world.allowed("brand", new CorrectStatement(unit, shipped, NONE));
        assertThat(world.unit("case").text("c")).isEqualTo(SHOP);
        ChainEntryReference again = said("shop", new ShipStatement(unit, BRAND, AT_SHOP));
        world.allowed("shop", new CorrectStatement(unit, again, AT_SHOP));
        assertThat(world.unit("case").get("to")).isEmpty();
        assertThat(world.unit("case").text("r")).isEqualTo("FR-IDF");
    }

    @Test
    void packingCannotBeCorrectedOnlyUndone() {
        ChainEntryReference packed =
                said("brand", new PackGoodsStatement(id("case"), Contents.of((EventGoods.Loose) items(0, 9)), NONE));
        assertThat(world.refused("brand", new CorrectStatement(items(0, 0), packed, NONE)))
                .isEqualTo(RefusalReason.UNKNOWN);
    }
}
