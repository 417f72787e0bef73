package com.jitrace.app.start.demo;

import com.jitrace.app.goods.outcome.RecordingResult;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;

/** Ships the goods of one of the demo's tiers to the next, which builds some in. */
@ApplicationScoped
class DemoDeliveries {
    private final DemoAgreements agreements;
    private final DemoAccounts accounts;
    private final DemoTierGoods goods;
    private final DemoForwarder forwarder;

    @Inject
    DemoDeliveries(DemoAgreements agreements, DemoAccounts accounts, DemoTierGoods goods, DemoForwarder forwarder) {
        this.agreements = agreements;
        this.accounts = accounts;
        this.goods = goods;
        this.forwarder = forwarder;
    }

    void supply(DemoTier maker, DemoTier customer, List<String> builtIn, DemoJourney.ChainWait done) {
        String addressee = agreements.agree(maker, customer, done);
        // the projection of its authorisation into the maker's database takes a moment
        done.until(() -> accounts.as(maker.login(), () -> goods.supply(maker.codes(), addressee))
                instanceof RecordingResult.Waiting);
        done.until(() -> accounts.as(maker.login(), goods::hasShipped));
        accounts.as(customer.login(), () -> {
            done.until(forwarder::carry);
            goods.receive(customer.brand().id(), maker.codes(), done);
            goods.buildIn(customer.brand().id(), builtIn, customer.codes(), done);
            return true;
        });
    }
}
