package com.jitrace.app.web.rest.industry;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.consumer.verification.VerdictService;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.MovementCommand;
import com.jitrace.app.goods.movement.command.SellGoodsCommand;
import com.jitrace.app.goods.movement.command.ShipGoodsCommand;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.GoodsSelection;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.testing.TestApplication;
import com.jitrace.app.web.testing.Batch;
import com.jitrace.app.web.testing.Body;
import com.jitrace.app.web.testing.TestBrand;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A pack whose stops stay costs the brand's other goods no statement. */
class RetainedPackCostIT {
    private static final TestApplication APPLICATION = TestApplication.running();
    private static final PlaceInput HAMBURG = new PlaceInput("DE-HH", "");

    @Test
    void salesShipmentsAndVerdictsOfOtherProductsCostAsMuchAsWithoutThePack() {
        TestBrand brand = TestBrand.fresh("Bells");
        String shop = brand.partner().party;
        List<Long> without = statements(brand, shop);

        brand.admin.post("packs/bike", Body.of("enabled", true)).expect(200);
        assertThat(statements(brand, shop)).as("switched on").isEqualTo(without);

        brand.admin.post("packs/bike", Body.of("enabled", false)).expect(200);
        assertThat(statements(brand, shop)).as("switched off").isEqualTo(without);
    }

    /** Of a sale, a shipment and a verdict, after blocks with other sales. */
    private static List<Long> statements(TestBrand brand, String shop) {
        Batch bells = brand.released(brand.product("Bell"), 4);
        List<Long> counts = List.of();
        for (int item = 0; item < 2; item++) {
            brand.user.record("sales", bells.items(item, item).in("DE-HH"));
            GoodsSelection goods = new GoodsSelection.Range(new BatchRef(bells.ref()), 3, 3);
            counts = List.of(
                    check(brand, new SellGoodsCommand(goods, HAMBURG)),
                    check(brand, new ShipGoodsCommand(goods, new PartyId(shop), Optional.of(HAMBURG))),
                    APPLICATION
                            .count(() -> APPLICATION.the(VerdictService.class).verify(bells.code(3)))
                            .statements());
        }
        return counts;
    }

    private static long check(TestBrand brand, MovementCommand command) {
        return brand.organisation.as(
                Role.BRAND_USER,
                () -> APPLICATION
                        .count(() -> assertThat(
                                        APPLICATION.the(MovementService.class).check(command))
                                .isEmpty())
                        .statements());
    }
}
