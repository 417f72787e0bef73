package com.jitrace.app.start.demo;

import com.jitrace.app.goods.catalogue.Product;
import com.jitrace.app.goods.outcome.Recorded;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Three brands of the demo: cells go into batteries, and those into bikes. Then the cell maker reports a lot. */
@ApplicationScoped
class DemoTiers {
    private static final String AFFECTED = "WITH_BAD_CELLS";

    /** @param rows of its items: number, GTIN, code, link */
    private record Tier(Organisation brand, String login, Product product, List<String[]> rows) {
        List<String> codes() {
            return rows.stream().map(row -> row[2]).toList();
        }
    }

    private final DemoAdmission admission;
    private final DemoAccounts accounts;
    private final DemoMakers makers;
    private final DemoTierGoods goods;
    private final DemoExport exports;

    @Inject
    DemoTiers(
            DemoAdmission admission,
            DemoAccounts accounts,
            DemoMakers makers,
            DemoTierGoods goods,
            DemoExport exports) {
        this.admission = admission;
        this.accounts = accounts;
        this.makers = makers;
        this.goods = goods;
        this.exports = exports;
    }

    /** Empty until all is made. */
    static Optional<DemoFile.Part> affectedBike(DemoFile demo) {
        return demo.parts.stream().filter(part -> part.state().equals(AFFECTED)).findFirst();
    }

    void make(DemoFile demo, DemoJourney.ChainWait done) {
        Tier cells = tier(
                demo,
                admission.admitBrand("Example Cells", "cells.example", "9527311", done),
                "cells-admin",
                "Cell module M10",
                done);
        Tier batteries = tier(
                demo,
                admission.admitBrand("Example Batteries", "batteries.example", "9527312", done),
                "batteries-admin",
                "Battery 500 Wh",
                done);
        Tier bikes = tier(
                demo,
                admission.admitBrand("Example Bikes", "bikes.example", "9527313", done),
                "bikes-admin",
                "City e-bike C1",
                done);
        supply(cells, batteries, done);
        supply(batteries, bikes, done);
        DemoJourney.move(
                bikes.brand().id(),
                accounts.as(bikes.login(), () -> goods.sell(bikes.codes().getFirst())),
                done);
        accounts.as(cells.login(), () -> goods.reportFirstLot(cells.product()));
        accounts.issueKeys(demo);
        DemoParts.add(demo, AFFECTED, bikes.rows().subList(0, 1));
    }

    private Tier tier(DemoFile demo, Organisation brand, String admin, String productName, DemoJourney.ChainWait done) {
        accounts.open(demo, brand.id(), admin, Set.of(Role.BRAND_ADMIN, Role.BRAND_USER, Role.SUPPLIER));
        accounts.open(demo, brand.id(), admin + "-2", Set.of(Role.BRAND_ADMIN, Role.BRAND_USER));
        String login = admin + "@demo";
        Product product = accounts.as(login, () -> makers.product(brand, 1, productName, done));
        String ref = accounts.as(login, () -> goods.release(brand.id(), product, done));
        return new Tier(brand, login, product, exports.lines(admin, ref, accounts::as, done));
    }

    private void supply(Tier maker, Tier customer, DemoJourney.ChainWait done) {
        OrganisationId buyer = customer.brand().id();
        String party =
                admission.admitSupplier(customer.login(), buyer, maker.brand().id(), done);
        accounts.as(customer.login(), () -> {
            makers.buy(customer.brand(), party, maker.product(), customer.product(), done);
            return true;
        });
        // the projection of its authorisation into the maker's database takes a moment
        done.until(() -> accounts.as(maker.login(), () -> goods.supply(maker.codes(), admission.brandParty(buyer)))
                instanceof Recorded.Waiting);
        done.until(() -> accounts.as(maker.login(), goods::hasShipped));
        accounts.as(customer.login(), () -> {
            goods.buildIn(buyer, maker.codes(), customer.codes(), done);
            return true;
        });
    }
}
