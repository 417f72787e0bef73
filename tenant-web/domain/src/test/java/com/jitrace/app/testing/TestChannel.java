package com.jitrace.app.testing;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.ReceiveGoodsCommand;
import com.jitrace.app.goods.movement.command.ReleaseGoodsCommand;
import com.jitrace.app.goods.movement.command.SellGoodsCommand;
import com.jitrace.app.goods.movement.command.ShipGoodsCommand;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.governance.AuthorisationService;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.chain.entry.AuthorisableAct;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** A brand with 100 codes of a product, the first 60 released as a lot, and a shop that may deal in them. */
public record TestChannel(TestOrganisation brand, TestOrganisation shop, ProductId product, String ref) {
    public static final PlaceInput LYON = new PlaceInput("FR-ARA", "");
    public static final PlaceInput HAMBURG = new PlaceInput("DE-HH", "");
    public static final String LOT = "L-224";

    private static final TestApplication APPLICATION = TestApplication.running();
    private static final MovementService MOVEMENTS = APPLICATION.the(MovementService.class);
    private static final TestOrganisation BRAND =
            TestOrganisation.brand(APPLICATION, "Estate").shared();
    private static final TestOrganisation SHOP = authorised("Merchant").shared();

    /** A further partner of the brand. */
    public static TestOrganisation authorised(String name) {
        return authorised(name, BRAND);
    }

    private static TestOrganisation authorised(String name, TestOrganisation brand) {
        TestOrganisation partner = TestOrganisation.partner(APPLICATION, name, brand);
        long now = APPLICATION.clock().millis();
        brand.as(
                Role.BRAND_ADMIN,
                () -> APPLICATION
                        .the(AuthorisationService.class)
                        .authorise(
                                partner.party(brand),
                                new AuthorisationService.Scope(
                                        Set.of(
                                                AuthorisableAct.RECEIVE,
                                                AuthorisableAct.SHIP,
                                                AuthorisableAct.SELL,
                                                AuthorisableAct.RETURN,
                                                AuthorisableAct.CORRECT),
                                        Set.of("*"),
                                        Set.of("*"),
                                        now,
                                        now + Duration.ofDays(365).toMillis())));
        APPLICATION.settle();
        return partner;
    }

    /** Each channel has a product of its own; brand and shop are shared, because making an organisation takes seconds. */
    public static TestChannel of(String productName) {
        return of(productName, BRAND, SHOP);
    }

    /** With a new brand and shop, which have no recalls or damage reports of other tests. */
    public static TestChannel unshared(String name) {
        TestOrganisation brand = TestOrganisation.brand(APPLICATION, name + " estate");
        return of(name, brand, authorised(name + " merchant", brand));
    }

    private static TestChannel of(String productName, TestOrganisation brand, TestOrganisation shop) {
        ProductId product = brand.product(productName);
        TestChannel channel = new TestChannel(brand, shop, product, brand.codes(product, 100));
        certified(channel.asBrand(
                () -> MOVEMENTS.record(new ReleaseGoodsCommand(channel.items(0, 59), LOT, Optional.of(LYON)))));
        return channel;
    }

    public TestChannel withAnotherProduct(String name) {
        return of(name, brand, shop);
    }

    public <T> T asBrand(Supplier<T> work) {
        return brand.as(Role.BRAND_ADMIN, work);
    }

    public <T> T asShop(Supplier<T> work) {
        return shop.as(Role.DISTRIBUTOR, work);
    }

    public GoodsSelection.Range items(int first, int last) {
        return new GoodsSelection.Range(new BatchRef(ref), first, last);
    }

    public String code(int index) {
        return TestCodes.of(ref).item(index).code().value();
    }

    public void ship(GoodsSelection items) {
        certified(asBrand(() -> MOVEMENTS.record(new ShipGoodsCommand(items, shop.party(brand), Optional.of(LYON)))));
    }

    public void receive(GoodsSelection items) {
        certified(asShop(() -> MOVEMENTS.record(new ReceiveGoodsCommand(items, Optional.of(HAMBURG)))));
    }

    public void sell(GoodsSelection items) {
        certified(asShop(() -> MOVEMENTS.record(new SellGoodsCommand(items, HAMBURG))));
    }

    public static void certified(RecordingResult recorded) {
        assertThat(recorded).isInstanceOf(RecordingResult.Waiting.class);
        APPLICATION.settle();
    }
}
