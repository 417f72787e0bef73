package com.jitrace.app.goods.custody;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.expected.PendingGoodsState;
import com.jitrace.app.goods.outcome.BlockedGoods;
import com.jitrace.app.goods.outcome.MovementBlockReason;
import com.jitrace.app.sync.readmodel.ItemState;
import com.jitrace.app.sync.readmodel.ItemStateRun;
import com.jitrace.chain.entry.AuthorisedAct;
import com.jitrace.chain.entry.BatchItems;
import com.jitrace.chain.entry.CorrectStatement;
import com.jitrace.chain.entry.EntryName;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.EventPlace;
import com.jitrace.chain.entry.IndexRanges;
import com.jitrace.chain.entry.PackStatement;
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

class CustodyCheckTest {
    private static final String REF = "T2B75";
    private static final String BRAND = "b".repeat(32);
    private static final String SHOP = "5".repeat(32);
    private static final String CASE = "c".repeat(32);
    private static final String PALLET = "a".repeat(32);
    private static final EventDetails HERE = EventDetails.none().withPlace(EventPlace.of("DE-HH"));

    private final Map<String, PendingGoodsState.UnitState> units = new HashMap<>();
    private final PendingGoodsState goods = new PendingGoodsState(id -> Optional.ofNullable(units.get(id)));

    @Test
    void whatIsNotReleasedYetIsNamedByItsStretch() {
        know(0, 9, issued());
        know(10, 19, heldBy(BRAND));
        assertThat(brand(AuthorisedAct.SHIP, 5, 12)).containsExactly("T2B75/5-9 NOT_RELEASED");
        assertThat(brand(AuthorisedAct.RELEASE, 5, 12)).containsExactly("T2B75/10-12 RELEASED");
        assertThat(brand(AuthorisedAct.PACK, 9, 9)).containsExactly("T2B75/9 NOT_RELEASED");
    }

    @Test
    void anOwnStepThatIsOnItsWayCountsAsDone() {
        know(0, 99, issued());
        on(BRAND, new ReleaseStatement(items(0, 49), Optional.empty(), HERE));
        assertThat(brand(AuthorisedAct.SHIP, 0, 49)).isEmpty();
        assertThat(brand(AuthorisedAct.SHIP, 0, 50)).containsExactly("T2B75/50 NOT_RELEASED");
        on(BRAND, new ShipStatement(items(0, 9), SHOP, HERE));
        assertThat(brand(AuthorisedAct.SELL, 8, 11)).containsExactly("T2B75/8-9 UNDER_WAY " + SHOP);
        on(BRAND, new SellStatement(items(20, 20), HERE));
        assertThat(brand(AuthorisedAct.SELL, 20, 20)).containsExactly("T2B75/20 SOLD");
        assertThat(brand(AuthorisedAct.RETURN, 20, 21)).containsExactly("T2B75/21 NOT_SOLD");
    }

    @Test
    void whatAnOwnStepChangesInAnUnforeseenWayIsLeftToTheValidators() {
        know(0, 9, heldBy(BRAND).withStatus(ItemState.SOLD));
        on(BRAND, new CorrectStatement(items(0, 4), new EntryName("0".repeat(64), 0), HERE));
        assertThat(brand(AuthorisedAct.SELL, 0, 9)).containsExactly("T2B75/5-9 SOLD");
    }

    @Test
    void aHolderIsToldWhatHeMayNotTouch() {
        know(0, 9, heldBy(SHOP));
        know(10, 19, heldBy(BRAND).withAddressee(SHOP));
        assertThat(shop(AuthorisedAct.SELL, 0, 25)).containsExactly("T2B75/10-19 TO_RECEIVE", "T2B75/20-25 NOT_HELD");
        assertThat(shop(AuthorisedAct.RECEIVE, 0, 25)).containsExactly("T2B75/0-9 HELD", "T2B75/20-25 NOT_SENT");
        on(SHOP, new ReceiveStatement(items(10, 19), HERE));
        assertThat(shop(AuthorisedAct.SELL, 10, 19)).isEmpty();
    }

    @Test
    void whatAPartnerWasNotToldIsNotHeldAgainstIt() {
        know(0, 9, heldBy(BRAND).withStatus(ItemState.SOLD));
        assertThat(shop(AuthorisedAct.RETURN, 0, 19))
                .as("sold elsewhere, brought back here")
                .isEmpty();
        assertThat(shop(AuthorisedAct.RELEASE, 0, 19)).as("made for the brand").isEmpty();
    }

    @Test
    void aPackedItemIsWhereItsOutermostUnitIs() {
        units.put(PALLET, unit(BRAND, SHOP, ""));
        units.put(CASE, unit(BRAND, "", PALLET));
        know(0, 9, heldBy(BRAND).withUnit(CASE));
        assertThat(brand(AuthorisedAct.SELL, 0, 0)).containsExactly("T2B75/0 UNDER_WAY " + SHOP);
        assertThat(shop(AuthorisedAct.RECEIVE, 0, 0)).containsExactly("T2B75/0 COMES_PACKED " + PALLET);
        assertThat(shop().unit(AuthorisedAct.RECEIVE, CASE, "", () -> false))
                .map(BlockedGoods::why)
                .contains(MovementBlockReason.PACKED);
        assertThat(shop().unit(AuthorisedAct.RECEIVE, PALLET, "", () -> false)).isEmpty();
        on(SHOP, new ReceiveStatement(EventGoods.unit(PALLET), HERE));
        assertThat(shop(AuthorisedAct.SELL, 0, 0)).isEmpty();
        assertThat(shop(AuthorisedAct.PACK, 0, 0)).containsExactly("T2B75/0 PACKED " + CASE);
    }

    @Test
    void aCaseGoesOntoAPalletOnceAndComesOffItThere() {
        know(0, 9, heldBy(BRAND));
        on(BRAND, new PackStatement(CASE, PackingStatement.Contents.of((EventGoods.Loose) items(0, 9)), HERE));
        assertThat(brand().unit(AuthorisedAct.PACK, CASE, "", () -> true)).isEmpty();
        on(BRAND, new PackStatement(PALLET, PackingStatement.Contents.of(CASE), HERE));
        assertThat(brand().unit(AuthorisedAct.PACK, CASE, "", () -> true))
                .map(BlockedGoods::other)
                .contains(PALLET);
        assertThat(brand().unit(AuthorisedAct.SHIP, CASE, "", () -> true))
                .as("a brand's case comes off its pallet first")
                .isEmpty();
        assertThat(brand().unit(AuthorisedAct.UNPACK, CASE, PALLET, () -> true)).isEmpty();
        assertThat(brand(AuthorisedAct.UNPACK, 0, 0))
                .as("it is in the case, not on the pallet")
                .containsExactly("T2B75/0 NOT_INSIDE " + PALLET);
        on(BRAND, new UnpackStatement(PALLET, PackingStatement.Contents.of(CASE), HERE));
        assertThat(brand().unit(AuthorisedAct.PACK, CASE, "", () -> true)).isEmpty();
    }

    private CustodyCheck brand() {
        return new CustodyCheck(goods, BRAND, true);
    }

    private CustodyCheck shop() {
        return new CustodyCheck(goods, SHOP, false);
    }

    private List<String> brand(AuthorisedAct act, int first, int last) {
        return told(brand(), act, first, last);
    }

    private List<String> shop(AuthorisedAct act, int first, int last) {
        return told(shop(), act, first, last);
    }

    private static List<String> told(CustodyCheck rules, AuthorisedAct act, int first, int last) {
        List<BatchItems> items = List.of(new BatchItems(REF, IndexRanges.of(first, last)));
        return rules.items(act, items, act == AuthorisedAct.UNPACK ? PALLET : "").stream()
                .map(one -> (one.goods() + " " + one.why() + " " + one.other()).trim())
                .toList();
    }

    private void know(int first, int last, ItemState state) {
        goods.know(REF, List.of(new ItemStateRun(first, last, state)));
    }

    private void on(String author, Statement statement) {
        goods.expect(author, statement);
    }

    private static EventGoods items(int first, int last) {
        return EventGoods.items(REF, IndexRanges.of(first, last));
    }

    private static ItemState issued() {
        return ItemState.UNTOLD.withStatus(ItemState.ISSUED);
    }

    private static ItemState heldBy(String party) {
        return ItemState.UNTOLD.withStatus(ItemState.RELEASED).withCustodian(party);
    }

    private static PendingGoodsState.UnitState unit(String custodian, String addressee, String inside) {
        return new PendingGoodsState.UnitState(new ItemState.Custody(custodian, addressee, ""), inside, true);
    }
}
