package com.jitrace.demo;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Organisation;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Set;

/** A Chinese brand whose dealers have cities as territories and never sign in. The Shantou dealer's bottles turn up in Shenzhen. */
@ApplicationScoped
class DemoDistillery {
    static final String ADMIN = "baijiu-admin";
    static final String SALESPERSON = "baijiu-salesperson";
    static final String DIVERTED = "DIVERTED";
    static final String GIFT = "GIFT";
    static final String IN_SHOP = "IN_SHOP";
    static final String COPIED = "COPIED";

    private final DemoAccounts accounts;
    private final DemoDistilleryGoods goods;
    private final DemoCodeExport demoCodeExport;
    private final DemoCityChecks checks;
    private final DemoOpenedBottles openedBottles;

    @Inject
    DemoDistillery(
            DemoAccounts accounts,
            DemoDistilleryGoods goods,
            DemoCodeExport demoCodeExport,
            DemoCityChecks checks,
            DemoOpenedBottles openedBottles) {
        this.accounts = accounts;
        this.goods = goods;
        this.demoCodeExport = demoCodeExport;
        this.checks = checks;
        this.openedBottles = openedBottles;
    }

    void make(DemoFile demo, Organisation brand, DemoGoodsJourney.ChainWait done) {
        accounts.open(demo, brand.id(), ADMIN, Set.of(Role.BRAND_ADMIN, Role.BRAND_USER));
        accounts.open(demo, brand.id(), ADMIN + "-2", Set.of(Role.BRAND_ADMIN, Role.BRAND_USER));
        accounts.open(demo, brand.id(), SALESPERSON, Set.of(Role.SALESPERSON));
        BatchRef ref = accounts.as(ADMIN + "@demo", () -> goods.supplyDealers(brand, done));
        List<String[]> rows = demoCodeExport.lines(ADMIN, ref, accounts::as, done);
        List<String> codes = rows.stream().map(row -> row[2]).toList();
        checks.store(brand.id(), codes);
        openedBottles.open(codes, rows.stream().map(row -> row[4]).toList());
        accounts.issueKeys(demo);
        list(demo, DIVERTED, rows.get(DemoDealer.SHANTOU.lastBottle()), DemoDealer.SHENZHEN.city());
        list(demo, GIFT, rows.get(DemoDealer.ZHENGZHOU.lastBottle()), DemoCityChecks.GIFT_CITIES.getFirst());
        list(demo, IN_SHOP, rows.get(DemoDealer.SHANTOU.lastBottle() - 1), DemoDealer.SHANTOU.city());
        list(demo, COPIED, rows.get(DemoCityChecks.COPIED), DemoDealer.SHENZHEN.city());
        demo.write();
    }

    private static void list(DemoFile demo, String state, String[] row, String checkedIn) {
        demo.cities.add(new DemoFile.Item(state, row[3] + "?near=" + checkedIn, row[1], row[2], row[4]));
    }
}
