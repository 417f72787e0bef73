package com.jitrace.demo;

import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Organisation;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Locale;
import java.util.Set;

/** Opens the demo's tiers. */
@ApplicationScoped
class DemoSupplyChain {
    private final DemoAdmission admission;
    private final DemoAccounts accounts;
    private final DemoSupplyingBrands demoSupplyingBrands;
    private final DemoTierGoods goods;
    private final DemoCodeExport demoCodeExport;

    @Inject
    DemoSupplyChain(
            DemoAdmission admission,
            DemoAccounts accounts,
            DemoSupplyingBrands demoSupplyingBrands,
            DemoTierGoods goods,
            DemoCodeExport demoCodeExport) {
        this.admission = admission;
        this.accounts = accounts;
        this.demoSupplyingBrands = demoSupplyingBrands;
        this.goods = goods;
        this.demoCodeExport = demoCodeExport;
    }

    /** @param trade like "Cells"; it names the brand, its domain and its administrators */
    DemoTier open(DemoFile demo, String trade, String prefix, String productName, DemoGoodsJourney.ChainWait done) {
        String word = trade.toLowerCase(Locale.ROOT);
        Organisation brand = admission.admitBrand("Example " + trade, word + ".example", prefix, done);
        String admin = word + "-admin";
        accounts.open(demo, brand.id(), admin, Set.of(Role.BRAND_ADMIN, Role.BRAND_USER, Role.SUPPLIER));
        accounts.open(demo, brand.id(), admin + "-2", Set.of(Role.BRAND_ADMIN, Role.BRAND_USER));
        String login = admin + "@demo";
        Product product = accounts.as(login, () -> demoSupplyingBrands.product(brand, 1, productName, done));
        BatchRef ref = accounts.as(login, () -> goods.release(brand.id(), product, done));
        return new DemoTier(brand, login, product, ref, demoCodeExport.lines(admin, ref, accounts::as, done));
    }
}
