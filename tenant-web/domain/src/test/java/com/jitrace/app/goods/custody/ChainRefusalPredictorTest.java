package com.jitrace.app.goods.custody;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.expected.PendingGoodsState;
import com.jitrace.app.goods.outcome.MovementObstacle;
import com.jitrace.app.goods.outcome.MovementRefusalReason;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.ChainEntryReference;
import com.jitrace.chain.entry.CorrectStatement;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.EventPlace;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.PackGoodsStatement;
import com.jitrace.chain.entry.PackingStatement;
import com.jitrace.chain.entry.ReceiveStatement;
import com.jitrace.chain.entry.ReleaseStatement;
import com.jitrace.chain.entry.SellStatement;
import com.jitrace.chain.entry.ShipStatement;
import com.jitrace.chain.entry.Statement;
import com.jitrace.chain.entry.UnpackStatement;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ChainRefusalPredictorTest {
    private static final String REF = "T2B75";
    private static final PartyId BRAND = new PartyId("b".repeat(32));
    private static final PartyId SHOP = new PartyId("5".repeat(32));
    private static final String CASE = "c".repeat(32);
    private static final String PALLET = "a".repeat(32);
    private static final EventDetails HERE = EventDetails.none().withPlace(EventPlace.of("DE-HH"));

    private final Map<String, PendingGoodsState.UnitState> units = new HashMap<>();
    private final PendingGoodsState goods = new PendingGoodsState(id -> Optional.ofNullable(units.get(id)));

    @Test
    void whatIsNotReleasedYetIsNamedByItsStretch() {
        know(0, 9, issued());
        know(10, 19, heldBy(BRAND));
        assertThat(brand(AuthorisableAct.SHIP, 5, 12)).containsExactly("T2B75/5-9 NOT_RELEASED");
        assertThat(brand(AuthorisableAct.RELEASE, 5, 12)).containsExactly("T2B75/10-12 RELEASED");
        assertThat(brand(AuthorisableAct.PACK, 9, 9)).containsExactly("T2B75/9 NOT_RELEASED");
    }

    @Test
    void anOwnStepThatIsOnItsWayCountsAsDone() {
        know(0, 99, issued());
        on(BRAND, new ReleaseStatement(items(0, 49), Optional.empty(), HERE));
        assertThat(brand(AuthorisableAct.SHIP, 0, 49)).isEmpty();
        assertThat(brand(AuthorisableAct.SHIP, 0, 50)).containsExactly("T2B75/50 NOT_RELEASED");
        on(BRAND, new ShipStatement(items(0, 9), SHOP.value(), HERE));
        assertThat(brand(AuthorisableAct.SELL, 8, 11)).containsExactly("T2B75/8-9 UNDER_WAY " + SHOP);
        on(BRAND, new SellStatement(items(20, 20), HERE));
        assertThat(brand(AuthorisableAct.SELL, 20, 20)).containsExactly("T2B75/20 SOLD");
        assertThat(brand(AuthorisableAct.RETURN, 20, 21)).containsExactly("T2B75/21 NOT_SOLD");
    }

    @Test
    void whatAnOwnStepChangesInAnUnforeseenWayIsLeftToTheValidators() {
        know(0, 9, heldBy(BRAND).withStatus(ItemState.SOLD));
        on(BRAND, new CorrectStatement(items(0, 4), new ChainEntryReference("0".repeat(64), 0), HERE));
        assertThat(brand(AuthorisableAct.SELL, 0, 9)).containsExactly("T2B75/5-9 SOLD");
    }

    @Test
    void aHolderIsToldWhatHeMayNotTouch() {
        know(0, 9, heldBy(SHOP));
        know(10, 19, heldBy(BRAND).withAddressee(SHOP));
        assertThat(shop(AuthorisableAct.SELL, 0, 25)).containsExactly("T2B75/10-19 TO_RECEIVE", "T2B75/20-25 NOT_HELD");
        assertThat(shop(AuthorisableAct.RECEIVE, 0, 25)).containsExactly("T2B75/0-9 HELD", "T2B75/20-25 NOT_SENT");
        on(SHOP, new ReceiveStatement(items(10, 19), HERE));
        assertThat(shop(AuthorisableAct.SELL, 10, 19)).isEmpty();
    }

    @Test
    void whatAPartnerWasNotToldIsNotHeldAgainstIt() {
        know(0, 9, heldBy(BRAND).withStatus(ItemState.SOLD));
        assertThat(shop(AuthorisableAct.RETURN, 0, 19))
                .as("sold elsewhere, brought back here")
                .isEmpty();
        assertThat(shop(AuthorisableAct.RELEASE, 0, 19))
                .as("made for the brand")
                .isEmpty();
    }

    @Test
    void aPackedItemIsWhereItsOutermostUnitIs() {
        units.put(PALLET, unit(BRAND, SHOP, ""));
        units.put(CASE, unit(BRAND, PartyId.NONE, PALLET));
        know(0, 9, heldBy(BRAND).withUnit(CASE));
        assertThat(brand(AuthorisableAct.SELL, 0, 0)).containsExactly("T2B75/0 UNDER_WAY " + SHOP);
        assertThat(shop(AuthorisableAct.RECEIVE, 0, 0)).containsExactly("T2B75/0 COMES_PACKED " + PALLET);
        assertThat(shop().unit(AuthorisableAct.RECEIVE, CASE, "", () -> false))
                .map(MovementObstacle::why)
                .contains(MovementRefusalReason.PACKED);
        assertThat(shop().unit(AuthorisableAct.RECEIVE, PALLET, "", () -> false))
                .isEmpty();
        on(SHOP, new ReceiveStatement(EventGoods.unit(PALLET), HERE));
        assertThat(shop(AuthorisableAct.SELL, 0, 0)).isEmpty();
        assertThat(shop(AuthorisableAct.PACK, 0, 0)).containsExactly("T2B75/0 PACKED " + CASE);
    }

    @Test
    void aCaseGoesOntoAPalletOnceAndComesOffItThere() {
        know(0, 9, heldBy(BRAND));
        on(BRAND, new PackGoodsStatement(CASE, PackingStatement.Contents.of((EventGoods.Loose) items(0, 9)), HERE));
        assertThat(brand().unit(AuthorisableAct.PACK, CASE, "", () -> true)).isEmpty();
        on(BRAND, new PackGoodsStatement(PALLET, PackingStatement.Contents.of(CASE), HERE));
        assertThat(brand().unit(AuthorisableAct.PACK, CASE, "", () -> true))
                .map(MovementObstacle::other)
                .contains(PALLET);
        assertThat(brand().unit(AuthorisableAct.SHIP, CASE, "", () -> true))
                .as("a brand's case comes off its pallet first")
                .isEmpty();
        assertThat(brand().unit(AuthorisableAct.UNPACK, CASE, PALLET, () -> true))
                .isEmpty();
        assertThat(brand(AuthorisableAct.UNPACK, 0, 0))
                .as("it is in the case, not on the pallet")
                .containsExactly("T2B75/0 NOT_INSIDE " + PALLET);
        on(BRAND, new UnpackStatement(PALLET, PackingStatement.Contents.of(CASE), HERE));
        assertThat(brand().unit(AuthorisableAct.PACK, CASE, "", () -> true)).isEmpty();
    }

    private ChainRefusalPredictor brand() {
        return new ChainRefusalPredictor(goods, BRAND, true);
    }

    private ChainRefusalPredictor shop() {
        return new ChainRefusalPredictor(goods, SHOP, false);
    }

    private List<String> brand(AuthorisableAct act, int first, int last) {
        return told(brand(), act, first, last);
    }

    private List<String> shop(AuthorisableAct act, int first, int last) {
        return told(shop(), act, first, last);
    }

    private static List<String> told(ChainRefusalPredictor rules, AuthorisableAct act, int first, int last) {
        List<BatchItems> items = List.of(new BatchItems(REF, IndexRanges.of(first, last)));
        return rules.items(act, items, act == AuthorisableAct.UNPACK ? PALLET : "").stream()
                .map(one -> (one.goods() + " " + one.why() + " " + one.other()).trim())
                .toList();
    }

    private void know(int first, int last, ItemState state) {
        goods.know(new BatchRef(REF), List.of(new ItemStateRun(first, last, state)));
    }

    private void on(PartyId author, Statement statement) {
        goods.expect(author, statement);
    }

    private static EventGoods items(int first, int last) {
        return EventGoods.items(REF, IndexRanges.of(first, last));
    }

    private static ItemState issued() {
        return ItemState.UNTOLD.withStatus(ItemState.ISSUED);
    }

    private static ItemState heldBy(PartyId party) {
        return ItemState.UNTOLD.withStatus(ItemState.RELEASED).withCustodian(party);
    }

    private static PendingGoodsState.UnitState unit(PartyId custodian, PartyId addressee, String inside) {
        return new PendingGoodsState.UnitState(new ItemState.Custody(custodian, addressee, ""), inside, true);
    }
}
