package com.jitrace.demo;

import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.identifier.PartyId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Ships the goods of one of the demo's tiers to the next, which builds some in. */
@ApplicationScoped
class DemoDeliveries {
    private final DemoSupplierAgreements demoSupplierAgreements;
    private final DemoAccounts accounts;
    private final DemoTierGoods goods;
    private final DemoFreightForwarder demoFreightForwarder;

    @Inject
    DemoDeliveries(
            DemoSupplierAgreements demoSupplierAgreements,
            DemoAccounts accounts,
            DemoTierGoods goods,
            DemoFreightForwarder demoFreightForwarder) {
        this.demoSupplierAgreements = demoSupplierAgreements;
        this.accounts = accounts;
        this.goods = goods;
        this.demoFreightForwarder = demoFreightForwarder;
    }

    void supply(DemoTier maker, DemoTier customer, List<String> builtIn, DemoGoodsJourney.ChainWait done) {
        PartyId addressee = demoSupplierAgreements.agree(maker, customer, done);
        // the projection of its authorisation into the maker's database takes a moment
        done.until(() -> accounts.as(maker.login(), () -> goods.supply(maker.codes(), addressee))
                instanceof RecordingResult.Waiting);
        done.until(() -> accounts.as(maker.login(), goods::hasShipped));
        accounts.as(customer.login(), () -> {
            done.until(demoFreightForwarder::carry);
            goods.receive(customer.brand().id(), maker.codes(), done);
            goods.buildIn(customer.brand().id(), builtIn, customer.codes(), done);
            return true;
        });
    }
}
