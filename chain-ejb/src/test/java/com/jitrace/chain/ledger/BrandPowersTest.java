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

import com.jitrace.chain.entry.AdmitStatement;
import com.jitrace.chain.entry.AssembleStatement;
import com.jitrace.chain.entry.AssemblyStatement;
import com.jitrace.chain.entry.AssignLotStatement;
import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.AuthoriseStatement;
import com.jitrace.chain.entry.DisassembleStatement;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventGoods;
import com.jitrace.chain.entry.EventPlace;
import com.jitrace.chain.entry.ItemReference;
import com.jitrace.chain.entry.LotStatement;
import com.jitrace.chain.entry.PackGoodsStatement;
import com.jitrace.chain.entry.PackingStatement;
import com.jitrace.chain.entry.RecallScope;
import com.jitrace.chain.entry.RecallStatement;
import com.jitrace.chain.entry.ReceiveStatement;
import com.jitrace.chain.entry.RefusalReason;
import com.jitrace.chain.entry.RevokeAuthorisationStatement;
import com.jitrace.chain.entry.SellStatement;
import com.jitrace.chain.entry.ShipStatement;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** What a brand may do under rules 3: admit partners, revoke below them, take goods back, name lots later, and repair. */
class BrandPowersTest {
    private static final EventDetails NONE = EventDetails.none();
    private static final EventDetails AS_SHOP = NONE.withAuth(AUTH_SHOP).withPlace(EventPlace.of("DE-HH"));
    private static final String WHOLESALE = id("wholesale");
    private static final String LOT = id("lot");

    private final World world = new World().started();

    private static AdmitStatement admit(String name, Optional<String> auth) {
        return new AdmitStatement(
                id(name), hash(name), id(name + " key"), World.publicKey(name).base64(), auth);
    }

    private void atTheShop(int first, int last) {
        world.allowed("brand", new ShipStatement(items(first, last), SHOP, NONE));
        world.allowed("shop", new ReceiveStatement(items(first, last), AS_SHOP));
    }

    @Test
    void aBrandAdmitsAPartnerThatSignsAtOnce() {
        world.allowed(
                "brand",
                admit("kiosk", Optional.empty()),
                auth(id("kiosk auth"), id("kiosk"), AuthorisableAct.RECEIVE),
                new ShipStatement(items(0, 0), id("kiosk"), NONE));
        world.allowed("kiosk", new ReceiveStatement(items(0, 0), NONE.withAuth(id("kiosk auth"))));

        assertThat(world.value("party." + id("kiosk")).text("by")).isEqualTo(BRAND);
        assertThat(world.refused("brand", admit("kiosk", Optional.empty()))).isEqualTo(RefusalReason.EXISTS);
        assertThat(world.refused("kiosk", admit("stall", Optional.empty()))).isEqualTo(RefusalReason.NOT_AUTHORISED);
    }

    @Test
    void aPartnerAdmitsOnlyWhileItMayAuthoriseAndTheBrandRevokesBelowIt() {
        assertThat(world.refused("shop", admit("stall", Optional.of(AUTH_SHOP))))
                .isEqualTo(RefusalReason.AUTH_ACT);
        world.allowed("brand", auth(WHOLESALE, SHOP, AuthorisableAct.AUTHORISE, AuthorisableAct.SELL));
        AuthoriseStatement below = new AuthoriseStatement(
                id("below"),
                id("stall"),
                List.of("*"),
                List.of("DE"),
                List.of(AuthorisableAct.SELL),
                0,
                World.START * 2,
                Optional.of(WHOLESALE));
        world.allowed("shop", admit("stall", Optional.of(WHOLESALE)), below);

        assertThat(world.refused("carrier", admit("cart", Optional.of(WHOLESALE))))
                .isEqualTo(RefusalReason.NOT_AUTHORISED);
        assertThat(world.refused("carrier", new RevokeAuthorisationStatement(id("below"))))
                .isEqualTo(RefusalReason.NOT_AUTHORISED);
        world.allowed(
                "brand", new RevokeAuthorisationStatement(id("below")), new RevokeAuthorisationStatement(WHOLESALE));
        assertThat(world.refused("shop", admit("cart", Optional.of(WHOLESALE)))).isEqualTo(RefusalReason.AUTH_REVOKED);
    }

    @Test
    void onlyTheBrandShipsInTheCustodiansPlaceAndCustodyWaitsForTheReceipt() {
        atTheShop(0, 9);
        ShipStatement handedOn = new ShipStatement(items(0, 9), CARRIER, Optional.of(SHOP), NONE);

        assertThat(world.refused("carrier", handedOn)).isEqualTo(RefusalReason.NOT_AUTHORISED);
        assertThat(world.refused(
                        "carrier",
                        new ShipStatement(items(0, 9), CARRIER, Optional.of(SHOP), NONE.withAuth(AUTH_CARRIER))))
                .isEqualTo(RefusalReason.NOT_AUTHORISED);
        assertThat(world.refused("brand", new ShipStatement(items(0, 10), CARRIER, Optional.of(SHOP), NONE)))
                .isEqualTo(RefusalReason.CUSTODY);
        world.allowed("brand", handedOn);
        assertThat(world.item(0).text("c")).isEqualTo(SHOP);
        assertThat(world.refused("shop", new SellStatement(items(0, 0), AS_SHOP)))
                .isEqualTo(RefusalReason.STATE);
        world.allowed("carrier", new ReceiveStatement(items(0, 9), NONE.withAuth(AUTH_CARRIER)));
    }

    @Test
    void aUnitUnderWayIsTurnedRoundAndSoldItemsAreNotTakenBack() {
        EventGoods box = EventGoods.unit(id("box"));
        world.allowed(
                "brand",
                new PackGoodsStatement(
                        id("box"),
                        new PackingStatement.Contents(((EventGoods.Loose) items(20, 29)).items(), List.of()),
                        NONE),
                new ShipStatement(box, SHOP, NONE));
        assertThat(world.refused("brand", new ShipStatement(box, BRAND, Optional.of(SHOP), NONE)))
                .isEqualTo(RefusalReason.CUSTODY);
        world.allowed("brand", new ShipStatement(box, BRAND, Optional.of(BRAND), NONE));
        assertThat(world.refused("shop", new ReceiveStatement(box, AS_SHOP))).isEqualTo(RefusalReason.CUSTODY);

        atTheShop(0, 0);
        world.allowed("shop", new SellStatement(items(0, 0), AS_SHOP));
        assertThat(world.refused("brand", new ShipStatement(items(0, 0), BRAND, Optional.of(SHOP), NONE)))
                .isEqualTo(RefusalReason.STATE);
    }

    @Test
    void aLotThatIsNamedLaterIsRecalledLikeAnyOtherAndCannotBeLeftThen() {
        atTheShop(0, 9);
        world.allowed(
                "brand",
                new LotStatement(LOT, PRODUCT, Optional.empty()),
                new LotStatement(id("other"), PRODUCT, Optional.empty()),
                auth(WHOLESALE, SHOP, AuthorisableAct.RELEASE));
        assertThat(world.refused("shop", new AssignLotStatement(items(0, 4), LOT, NONE.withAuth(WHOLESALE))))
                .isEqualTo(RefusalReason.NOT_AUTHORISED);

        world.allowed(
                "brand",
                new AssignLotStatement(items(0, 4), LOT, NONE),
                new RecallStatement(new RecallScope.OfLot(LOT), Optional.empty(), Optional.empty()));

        assertThat(world.refused("shop", new SellStatement(items(4, 4), AS_SHOP)))
                .isEqualTo(RefusalReason.RECALLED);
        world.allowed("shop", new SellStatement(items(5, 5), AS_SHOP));
        assertThat(world.refused("brand", new AssignLotStatement(items(0, 0), id("other"), NONE)))
                .isEqualTo(RefusalReason.RECALLED);
    }

    @Test
    void aSoldItemIsRepairedOnlyByItsBrandAndStaysSold() {
        ItemReference lamp = new ItemReference(REF, 0);
        AssemblyStatement.Parts battery =
                new AssemblyStatement.Parts(((EventGoods.Loose) items(50, 50)).items(), List.of());
        atTheShop(0, 0);
        world.allowed("shop", new SellStatement(items(0, 0), AS_SHOP));
        world.allowed(
                "brand",
                new AssembleStatement(lamp, battery, NONE),
                auth(WHOLESALE, SHOP, AuthorisableAct.DISASSEMBLE));

        assertThat(world.refused("shop", new DisassembleStatement(lamp, battery, NONE.withAuth(WHOLESALE))))
                .isEqualTo(RefusalReason.NOT_AUTHORISED);
        world.allowed("brand", new DisassembleStatement(lamp, battery, NONE));

        assertThat(world.item(0).text("s")).isEqualTo("sold");
        assertThat(world.item(50).text("c")).isEqualTo(BRAND);
    }
}
