package com.jitrace.chain.ledger;

import static com.jitrace.chain.ledger.World.AUTH_CARRIER;
import static com.jitrace.chain.ledger.World.AUTH_SHOP;
import static com.jitrace.chain.ledger.World.CARRIER;
import static com.jitrace.chain.ledger.World.PRODUCT;
import static com.jitrace.chain.ledger.World.SHOP;
import static com.jitrace.chain.ledger.World.auth;
import static com.jitrace.chain.ledger.World.hash;
import static com.jitrace.chain.ledger.World.id;
import static com.jitrace.chain.ledger.World.items;
import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.chain.entry.AuthorisableAct;
import com.jitrace.chain.entry.AuthoriseStatement;
import com.jitrace.chain.entry.CancelStatement;
import com.jitrace.chain.entry.EventDetails;
import com.jitrace.chain.entry.EventPlace;
import com.jitrace.chain.entry.ProductStatement;
import com.jitrace.chain.entry.ReceiveStatement;
import com.jitrace.chain.entry.RefusalReason;
import com.jitrace.chain.entry.RevokeAuthorisationStatement;
import com.jitrace.chain.entry.SellStatement;
import com.jitrace.chain.entry.ShipStatement;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** The scope of authorisations, how they are passed on, and which refusal comes first. */
class AuthorisationRulesTest {
    private static final EventDetails SHOP_PARIS =
            EventDetails.none().withAuth(AUTH_SHOP).withPlace(EventPlace.of("FR-IDF"));
    private final World world = new World().started();

    private void shipToShop(int first, int last) {
        world.allowed("brand", new ShipStatement(items(first, last), SHOP, EventDetails.none()));
        world.allowed("shop", new ReceiveStatement(items(first, last), SHOP_PARIS));
    }

    @Test
    void anUnauthorisedSaleIsRefusedWithItsReason() {
        shipToShop(0, 9);
        EventPlace paris = EventPlace.of("FR-IDF");
        world.allowed("brand", narrow("narrow", List.of("FR-IDF", "IT"), world.time + 1000));
        EventDetails narrow = EventDetails.none().withAuth(id("narrow"));
        assertThat(world.refused(
                        "shop",
                        new SellStatement(items(0, 0), EventDetails.none().withPlace(paris))))
                .isEqualTo(RefusalReason.NOT_AUTHORISED);
        assertThat(world.refused("carrier", new SellStatement(items(0, 0), SHOP_PARIS)))
                .isEqualTo(RefusalReason.NOT_AUTHORISED);
        assertThat(world.refused("shop", new SellStatement(items(0, 0), narrow.withPlace(EventPlace.of("FR-ARA")))))
                .isEqualTo(RefusalReason.AUTH_REGION);
        assertThat(world.refused("shop", new CancelStatement(items(0, 0), SHOP_PARIS)))
                .isEqualTo(RefusalReason.AUTH_ACT);
        world.allowed("shop", new SellStatement(items(0, 0), narrow.withPlace(EventPlace.of("IT-25"))));
        world.time += 2000;
        assertThat(world.refused("shop", new SellStatement(items(1, 1), narrow.withPlace(paris))))
                .isEqualTo(RefusalReason.AUTH_TIME);
        world.allowed("brand", new RevokeAuthorisationStatement(AUTH_SHOP));
        assertThat(world.refused("shop", new SellStatement(items(1, 1), SHOP_PARIS)))
                .isEqualTo(RefusalReason.AUTH_REVOKED);
        assertThat(world.refused("brand", new RevokeAuthorisationStatement(AUTH_SHOP)))
                .isEqualTo(RefusalReason.STATE);
        assertThat(world.refused("shop", new RevokeAuthorisationStatement(AUTH_CARRIER)))
                .isEqualTo(RefusalReason.NOT_AUTHORISED);
    }

    @Test
    void anAuthorisationCoversItsProductsOnly() {
        String other = id("other product");
        world.allowed("brand", new ProductStatement(other, Optional.empty(), Optional.empty(), hash("s")));
        world.allowed(
                "brand",
                new AuthoriseStatement(
                        id("narrow"),
                        SHOP,
                        List.of(other),
                        List.of("*"),
                        List.of(AuthorisableAct.RECEIVE),
                        0,
                        World.START * 2,
                        Optional.empty()));
        world.allowed("brand", new ShipStatement(items(0, 0), SHOP, EventDetails.none()));
        assertThat(world.refused(
                        "shop",
                        new ReceiveStatement(items(0, 0), EventDetails.none().withAuth(id("narrow")))))
                .isEqualTo(RefusalReason.AUTH_PRODUCT);
    }

    private static AuthoriseStatement narrow(String name, List<String> regions, long until) {
        return new AuthoriseStatement(
                id(name), SHOP, List.of(PRODUCT), regions, List.of(AuthorisableAct.SELL), 0, until, Optional.empty());
    }

    @Test
    void anAuthorisationIsPassedOnWithinItsScopeAndDiesWithItsParent() {
        world.allowed(
                "brand",
                new AuthoriseStatement(
                        id("root"),
                        CARRIER,
                        List.of(PRODUCT),
                        List.of("FR"),
                        List.of(AuthorisableAct.AUTHORISE, AuthorisableAct.RECEIVE, AuthorisableAct.SELL),
                        0,
                        World.START * 2,
                        Optional.empty()));
        assertThat(world.refused("carrier", child("root", List.of(PRODUCT), "IT-25", AuthorisableAct.SELL)))
                .isEqualTo(RefusalReason.AUTH_REGION);
        assertThat(world.refused("carrier", child("root", List.of("*"), "FR-IDF", AuthorisableAct.SELL)))
                .isEqualTo(RefusalReason.AUTH_PRODUCT);
        assertThat(world.refused("carrier", child("root", List.of(PRODUCT), "FR-IDF", AuthorisableAct.SHIP)))
                .isEqualTo(RefusalReason.AUTH_ACT);
        assertThat(world.refused("carrier", child(AUTH_CARRIER, List.of(PRODUCT), "FR-IDF", AuthorisableAct.SHIP)))
                .isEqualTo(RefusalReason.UNKNOWN);
        assertThat(world.refused("shop", child("root", List.of(PRODUCT), "FR-IDF", AuthorisableAct.SELL)))
                .isEqualTo(RefusalReason.NOT_AUTHORISED);
        assertThat(world.refused("carrier", auth(id("orphan"), SHOP, AuthorisableAct.SELL)))
                .isEqualTo(RefusalReason.NOT_AUTHORISED);
        world.allowed("carrier", child("root", List.of(PRODUCT), "FR-IDF", AuthorisableAct.SELL));
        shipToShop(0, 9);
        EventDetails passed = EventDetails.none().withAuth(id("child of root")).withPlace(EventPlace.of("FR-IDF"));
        world.allowed("shop", new SellStatement(items(0, 0), passed));
        world.allowed("brand", new RevokeAuthorisationStatement(id("root")));
        assertThat(world.refused("shop", new SellStatement(items(1, 1), passed)))
                .isEqualTo(RefusalReason.AUTH_REVOKED);
    }

    private static AuthoriseStatement child(String parent, List<String> products, String region, AuthorisableAct act) {
        return new AuthoriseStatement(
                id("child of " + parent),
                SHOP,
                products,
                List.of(region),
                List.of(act),
                0,
                World.START * 2,
                Optional.of(id(parent)));
    }

    private static AuthoriseStatement under(Optional<String> parent, String name, String to, String product) {
        return new AuthoriseStatement(
                id(name),
                to,
                List.of(product),
                List.of("FR"),
                List.of(AuthorisableAct.AUTHORISE, AuthorisableAct.SELL),
                0,
                World.START * 2,
                parent.map(World::id));
    }

    @Test
    void authorisationsAreThreeDeepAtMost() {
        world.allowed("brand", under(Optional.empty(), "1", CARRIER, PRODUCT));
        world.allowed("carrier", under(Optional.of("1"), "2", SHOP, PRODUCT));
        world.allowed("shop", under(Optional.of("2"), "3", CARRIER, PRODUCT));
        assertThat(world.refused("carrier", under(Optional.of("3"), "4", SHOP, PRODUCT)))
                .isEqualTo(RefusalReason.FIELD);
        world.allowed("brand", new ShipStatement(items(0, 0), CARRIER, EventDetails.none()));
        world.allowed(
                "carrier", new ReceiveStatement(items(0, 0), EventDetails.none().withAuth(AUTH_CARRIER)));
        EventDetails third = EventDetails.none().withAuth(id("3")).withPlace(EventPlace.of("FR-IDF"));
        world.allowed("brand", new RevokeAuthorisationStatement(id("1")));
        assertThat(world.refused("carrier", new SellStatement(items(0, 0), third)))
                .isEqualTo(RefusalReason.AUTH_REVOKED);
    }

    /** The first failing check decides, in a fixed order, so that every node reports the same reason. */
    @Test
    void fieldsComeBeforeAuthorisationAndAuthorisationBeforeState() {
        world.allowed("brand", under(Optional.empty(), "root", CARRIER, PRODUCT));
        world.allowed("brand", new RevokeAuthorisationStatement(id("root")));
        assertThat(world.refused("carrier", under(Optional.of("root"), "child", SHOP, id("no product"))))
                .isEqualTo(RefusalReason.UNKNOWN);
        assertThat(world.refused("carrier", under(Optional.of("root"), "child", SHOP, PRODUCT)))
                .isEqualTo(RefusalReason.AUTH_REVOKED);
        EventDetails none = EventDetails.none();
        assertThat(world.refused("shop", new ShipStatement(items(0, 0), id("nobody"), none)))
                .isEqualTo(RefusalReason.UNKNOWN);
        assertThat(world.refused("shop", new ShipStatement(items(0, 100), CARRIER, none)))
                .isEqualTo(RefusalReason.FIELD);
        assertThat(world.refused("shop", new ShipStatement(items(0, 0), CARRIER, none)))
                .isEqualTo(RefusalReason.NOT_AUTHORISED);
        assertThat(world.refused("shop", new ShipStatement(items(0, 0), CARRIER, none.withAuth(AUTH_SHOP))))
                .isEqualTo(RefusalReason.CUSTODY);
    }
}
