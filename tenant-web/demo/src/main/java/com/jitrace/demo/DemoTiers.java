package com.jitrace.demo;

import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;

/** Three brands of the demo: cells go into batteries, and those into bikes. Then the cell maker reports a lot. */
@ApplicationScoped
class DemoTiers {
    private static final String AFFECTED = "WITH_BAD_CELLS";

    private final DemoAccounts accounts;
    private final DemoTierGoods goods;
    private final DemoSupplyChain chain;
    private final DemoDeliveries deliveries;
    private final DemoWorkshop workshop;

    @Inject
    DemoTiers(
            DemoAccounts accounts,
            DemoTierGoods goods,
            DemoSupplyChain chain,
            DemoDeliveries deliveries,
            DemoWorkshop workshop) {
        this.workshop = workshop;
        this.deliveries = deliveries;
        this.chain = chain;
        this.accounts = accounts;
        this.goods = goods;
    }

    /** Empty until all is made. */
    static Optional<DemoFile.Part> affectedBike(DemoFile demo) {
        return demo.part(AFFECTED);
    }

    void make(DemoFile demo, DemoGoodsJourney.ChainWait done) {
        DemoTier cells = chain.open(demo, "Cells", "9527311", "Cell module M10", done);
        DemoTier batteries = chain.open(demo, "Batteries", "9527312", "Battery 500 Wh", done);
        DemoTier bikes = chain.open(demo, "Bikes", "9527313", "City e-bike C1", done);
        // the first two batteries get the bad cells: one is built in at the works, the other by the workshop
        List<String> battery = batteries.codes();
        deliveries.supply(cells, batteries, cells.codes().subList(0, DemoTierGoods.SUPPLIED), done);
        deliveries.supply(batteries, bikes, List.of(battery.get(0), battery.get(2), battery.get(3)), done);
        DemoGoodsJourney.move(
                bikes.brand().id(),
                accounts.as(bikes.login(), () -> goods.sell(bikes.codes().subList(0, 3))),
                done);
        workshop.swap(
                demo,
                bikes.brand().id(),
                bikes.login(),
                new DemoWorkshop.Swap(bikes.codes().get(1), battery.get(2), battery.get(1)),
                done);
        accounts.as(cells.login(), () -> goods.reportFirstLot(cells));
        accounts.issueKeys(demo);
        DemoParts.add(demo, AFFECTED, bikes.rows().subList(0, 2));
    }
}
