package com.jitrace.app.start.demo;

import com.jitrace.app.goods.code.OrderingCodes;
import com.jitrace.app.goods.movement.RecordingMovements;
import com.jitrace.app.goods.movement.command.ReleaseGoods;
import com.jitrace.app.goods.movement.command.ShipGoods;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.goods.selection.Selection;
import com.jitrace.app.organisation.site.ManagingSites;
import com.jitrace.app.organisation.tenancy.Organisation;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Bottles the demo's baijiu and delivers it to the dealers, for the signed-in administrator. */
@ApplicationScoped
class DemoDistilleryGoods {
    private static final Optional<PlaceInput> DISTILLERY = Optional.of(new PlaceInput("CN-SC", "宜宾市"));

    private final DemoMakers makers;
    private final OrderingCodes ordering;
    private final RecordingMovements movements;
    private final DemoSilentPartner silent;
    private final ManagingSites sites;

    @Inject
    DemoDistilleryGoods(
            DemoMakers makers,
            OrderingCodes ordering,
            RecordingMovements movements,
            DemoSilentPartner silent,
            ManagingSites sites) {
        this.makers = makers;
        this.ordering = ordering;
        this.movements = movements;
        this.silent = silent;
        this.sites = sites;
    }

    /** Returns the batch. */
    String supplyDealers(Organisation brand, DemoJourney.ChainWait done) {
        sites.chooseZone("Asia/Shanghai");
        String product = makers.product(brand, 1, "示例窖藏 52度 500毫升", "浓香型白酒。演示用的虚构产品。", done)
                .id();
        int bottles = DemoDealer.ALL.size() * DemoDealer.BOTTLES;
        String ref = DemoJourney.order(ordering, brand.id(), product, bottles, done);
        DemoJourney.move(
                brand.id(),
                movements.record(new ReleaseGoods(new Selection.Range(ref, 0, bottles - 1), "JC-0101", DISTILLERY)),
                done);
        for (DemoDealer dealer : DemoDealer.ALL) {
            String party = silent.partner(brand.id(), dealer.name(), dealer.city(), done);
            Selection.Range goods = new Selection.Range(ref, dealer.firstBottle(), dealer.lastBottle());
            silent.deliver(brand.id(), party, ref, new ShipGoods(goods, party, DISTILLERY), done);
        }
        return ref;
    }
}
