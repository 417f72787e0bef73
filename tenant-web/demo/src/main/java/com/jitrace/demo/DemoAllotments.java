package com.jitrace.demo;

import com.jitrace.app.governance.AuthorisationService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.supply.part.CodeAllotmentService;
import com.jitrace.chain.entry.AuthorisableAct;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;

/** Authorises the demo's supplier to make bottles and corks, and allots it codes for them. */
@ApplicationScoped
class DemoAllotments {
    static final long ALLOTTED_CODES = 1_000;

    private final AuthorisationService authorisationService;
    private final CodeAllotmentService codeAllotmentService;
    private final Clock clock;

    @Inject
    DemoAllotments(AuthorisationService authorisationService, CodeAllotmentService codeAllotmentService, Clock clock) {
        this.authorisationService = authorisationService;
        this.codeAllotmentService = codeAllotmentService;
        this.clock = clock;
    }

    void grant(
            DemoGoodsJourney.Cast cast,
            PartyId supplier,
            DemoPartNumberSetup.Products products,
            DemoGoodsJourney.ChainWait done) {
        done.untilFinal(cast.brand(), authorisationService.authorise(supplier, scope(products)));
        for (ProductId part : List.of(products.bottle(), products.cork())) {
            done.until(() ->
                    codeAllotmentService.grant(supplier, part, ALLOTTED_CODES) instanceof CodeAllotmentService.Granted);
        }
    }

    private AuthorisationService.Scope scope(DemoPartNumberSetup.Products products) {
        long now = clock.millis();
        return new AuthorisationService.Scope(
                Set.of(AuthorisableAct.COMMISSION, AuthorisableAct.SHIP),
                Set.of(products.bottle().value(), products.cork().value()),
                Set.of("DE"),
                now - Duration.ofDays(1).toMillis(),
                now + Duration.ofDays(365).toMillis());
    }
}
