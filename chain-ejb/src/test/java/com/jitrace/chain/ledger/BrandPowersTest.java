package com.jitrace.chain.ledger;

import static com.jitrace.chain.ledger.World.AUTH_CARRIER;
import static com.jitrace.chain.ledger.World.AUTH_SHOP;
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

import com.jitrace.chain.entry.Act;
import com.jitrace.chain.entry.Admit;
import com.jitrace.chain.entry.Assemble;
import com.jitrace.chain.entry.AssignLot;
import com.jitrace.chain.entry.Authorise;
import com.jitrace.chain.entry.Building;
import com.jitrace.chain.entry.Details;
import com.jitrace.chain.entry.Disassemble;
import com.jitrace.chain.entry.Goods;
import com.jitrace.chain.entry.ItemName;
import com.jitrace.chain.entry.Lot;
import com.jitrace.chain.entry.Pack;
import com.jitrace.chain.entry.Packing;
import com.jitrace.chain.entry.Place;
import com.jitrace.chain.entry.Reason;
import com.jitrace.chain.entry.Recall;
import com.jitrace.chain.entry.Receive;
import com.jitrace.chain.entry.Revoke;
import com.jitrace.chain.entry.Scope;
import com.jitrace.chain.entry.Sell;
import com.jitrace.chain.entry.Ship;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a brand may do under rules 3: admit partners, revoke below them, take goods back, name lots later, and repair. */
class BrandPowersTest {
    private static final Details NONE = Details.none();
    private static final Details AS_SHOP = NONE.withAuth(AUTH_SHOP).withPlace(Place.of("DE-HH"));
    private static final String WHOLESALE = id("wholesale");
    private static final String LOT = id("lot");

    private final World world = new World().started();

    private static Admit admit(String name, Optional<String> auth) {
        return new Admit(
                id(name), hash(name), id(name + " key"), World.publicKey(name).base64(), auth);
    }

    private void atTheShop(int first, int last) {
        world.allowed("brand", new Ship(items(first, last), SHOP, NONE));
        world.allowed("shop", new Receive(items(first, last), AS_SHOP));
    }

    @Test
    void aBrandAdmitsAPartnerThatSignsAtOnce() {
        world.allowed(
                "brand",
                admit("kiosk", Optional.empty()),
                auth(id("kiosk auth"), id("kiosk"), Act.RECEIVE),
                new Ship(items(0, 0), id("kiosk"), NONE));
        world.allowed("kiosk", new Receive(items(0, 0), NONE.withAuth(id("kiosk auth"))));

        assertThat(world.value("party." + id("kiosk")).text("by")).isEqualTo(BRAND);
        assertThat(world.refused("brand", admit("kiosk", Optional.empty()))).isEqualTo(Reason.EXISTS);
        assertThat(world.refused("kiosk", admit("stall", Optional.empty()))).isEqualTo(Reason.NOT_AUTHORISED);
    }

    @Test
    void aPartnerAdmitsOnlyWhileItMayAuthoriseAndTheBrandRevokesBelowIt() {
        assertThat(world.refused("shop", admit("stall", Optional.of(AUTH_SHOP))))
                .isEqualTo(Reason.AUTH_ACT);
        world.allowed("brand", auth(WHOLESALE, SHOP, Act.AUTHORISE, Act.SELL));
        Authorise below = new Authorise(
                id("below"),
                id("stall"),
                List.of("*"),
                List.of("DE"),
                List.of(Act.SELL),
                0,
                World.START * 2,
                Optional.of(WHOLESALE));
        world.allowed("shop", admit("stall", Optional.of(WHOLESALE)), below);

        assertThat(world.refused("carrier", admit("cart", Optional.of(WHOLESALE))))
                .isEqualTo(Reason.NOT_AUTHORISED);
        assertThat(world.refused("carrier", new Revoke(id("below")))).isEqualTo(Reason.NOT_AUTHORISED);
        world.allowed("brand", new Revoke(id("below")), new Revoke(WHOLESALE));
        assertThat(world.refused("shop", admit("cart", Optional.of(WHOLESALE)))).isEqualTo(Reason.AUTH_REVOKED);
    }

    @Test
    void onlyTheBrandShipsInTheCustodiansPlaceAndCustodyWaitsForTheReceipt() {
        atTheShop(0, 9);
        Ship handedOn = new Ship(items(0, 9), CARRIER, Optional.of(SHOP), NONE);

        assertThat(world.refused("carrier", handedOn)).isEqualTo(Reason.NOT_AUTHORISED);
        assertThat(world.refused(
                        "carrier", new Ship(items(0, 9), CARRIER, Optional.of(SHOP), NONE.withAuth(AUTH_CARRIER))))
                .isEqualTo(Reason.NOT_AUTHORISED);
        assertThat(world.refused("brand", new Ship(items(0, 10), CARRIER, Optional.of(SHOP), NONE)))
                .isEqualTo(Reason.CUSTODY);
        world.allowed("brand", handedOn);
        assertThat(world.item(0).text("c")).isEqualTo(SHOP);
        assertThat(world.refused("shop", new Sell(items(0, 0), AS_SHOP))).isEqualTo(Reason.STATE);
        world.allowed("carrier", new Receive(items(0, 9), NONE.withAuth(AUTH_CARRIER)));
    }

    @Test
    void aUnitUnderWayIsTurnedRoundAndSoldItemsAreNotTakenBack() {
        Goods box = Goods.unit(id("box"));
        world.allowed(
                "brand",
                new Pack(id("box"), new Packing.Contents(((Goods.Loose) items(20, 29)).items(), List.of()), NONE),
                new Ship(box, SHOP, NONE));
        assertThat(world.refused("brand", new Ship(box, BRAND, Optional.of(SHOP), NONE)))
                .isEqualTo(Reason.CUSTODY);
        world.allowed("brand", new Ship(box, BRAND, Optional.of(BRAND), NONE));
        assertThat(world.refused("shop", new Receive(box, AS_SHOP))).isEqualTo(Reason.CUSTODY);

        atTheShop(0, 0);
        world.allowed("shop", new Sell(items(0, 0), AS_SHOP));
        assertThat(world.refused("brand", new Ship(items(0, 0), BRAND, Optional.of(SHOP), NONE)))
                .isEqualTo(Reason.STATE);
    }

    @Test
    void aLotThatIsNamedLaterIsRecalledLikeAnyOtherAndCannotBeLeftThen() {
        atTheShop(0, 9);
        world.allowed(
                "brand",
                new Lot(LOT, PRODUCT, Optional.empty()),
                new Lot(id("other"), PRODUCT, Optional.empty()),
                auth(WHOLESALE, SHOP, Act.RELEASE));
        assertThat(world.refused("shop", new AssignLot(items(0, 4), LOT, NONE.withAuth(WHOLESALE))))
                .isEqualTo(Reason.NOT_AUTHORISED);

        world.allowed(
                "brand",
                new AssignLot(items(0, 4), LOT, NONE),
                new Recall(new Scope.OfLot(LOT), Optional.empty(), Optional.empty()));

        assertThat(world.refused("shop", new Sell(items(4, 4), AS_SHOP))).isEqualTo(Reason.RECALLED);
        world.allowed("shop", new Sell(items(5, 5), AS_SHOP));
        assertThat(world.refused("brand", new AssignLot(items(0, 0), id("other"), NONE)))
                .isEqualTo(Reason.RECALLED);
    }

    @Test
    void aSoldItemIsRepairedOnlyByItsBrandAndStaysSold() {
        ItemName lamp = new ItemName(REF, 0);
        Building.Parts battery = new Building.Parts(((Goods.Loose) items(50, 50)).items(), List.of());
        atTheShop(0, 0);
        world.allowed("shop", new Sell(items(0, 0), AS_SHOP));
        world.allowed("brand", new Assemble(lamp, battery, NONE), auth(WHOLESALE, SHOP, Act.DISASSEMBLE));

        assertThat(world.refused("shop", new Disassemble(lamp, battery, NONE.withAuth(WHOLESALE))))
                .isEqualTo(Reason.NOT_AUTHORISED);
        world.allowed("brand", new Disassemble(lamp, battery, NONE));

        assertThat(world.item(0).text("s")).isEqualTo("sold");
        assertThat(world.item(50).text("c")).isEqualTo(BRAND);
    }
}
