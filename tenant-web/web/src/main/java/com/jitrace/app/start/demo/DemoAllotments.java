package com.jitrace.app.start.demo;

import com.jitrace.app.governance.Authorising;
import com.jitrace.app.supply.part.Allotting;
import com.jitrace.chain.entry.Act;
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

    private final Authorising authorising;
    private final Allotting allotting;
    private final Clock clock;

    @Inject
    DemoAllotments(Authorising authorising, Allotting allotting, Clock clock) {
        this.authorising = authorising;
        this.allotting = allotting;
        this.clock = clock;
    }

    void grant(DemoJourney.Cast cast, String supplier, DemoDesign.Products products, DemoJourney.ChainWait done) {
        done.untilFinal(cast.brand(), authorising.authorise(supplier, scope(products)));
        for (String part : List.of(products.bottle(), products.cork())) {
            done.until(() -> allotting.grant(supplier, part, ALLOTTED_CODES) instanceof Allotting.Granted);
        }
    }

    private Authorising.Scope scope(DemoDesign.Products products) {
        long now = clock.millis();
        return new Authorising.Scope(
                Set.of(Act.COMMISSION, Act.SHIP),
                Set.of(products.bottle(), products.cork()),
                Set.of("DE"),
                now - Duration.ofDays(1).toMillis(),
                now + Duration.ofDays(365).toMillis());
    }
}
