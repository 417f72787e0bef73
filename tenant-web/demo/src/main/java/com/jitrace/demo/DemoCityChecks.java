package com.jitrace.demo;

import com.jitrace.app.consumer.scananalysis.CheckCountIncrement;
import com.jitrace.app.consumer.scananalysis.ConsumerCheckRecorder;
import com.jitrace.app.consumer.scananalysis.CountedCheck;
import com.jitrace.app.consumer.scananalysis.SourceNetwork;
import com.jitrace.app.consumer.verification.VerdictService;
import com.jitrace.app.geo.CheckLocation;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Three weeks of consumers' checks of the demo's baijiu: in each dealer's own city, diverted bottles in Shenzhen, a few gifts, and a copied code. */
@ApplicationScoped
class DemoCityChecks {
    /** Beijing, Shanghai, Xi'an, Wuhan and Hangzhou. */
    static final List<String> GIFT_CITIES = List.of("CN-BJ", "CN-SH", "CN-6101", "CN-4201", "CN-3301");

    /** The bottle whose code is copied. */
    static final int COPIED = DemoDealer.SHENZHEN.lastBottle();

    private static final int CHECKS_OF_COPIES = 20;
    private static final int AT_HOME = 20;
    private static final int DIVERTED = 40;
    private static final int DAYS = 21;

    private final VerdictService verdictService;
    private final ConsumerCheckRecorder consumerCheckRecorder;
    private final Clock clock;

    @Inject
    DemoCityChecks(VerdictService verdictService, ConsumerCheckRecorder consumerCheckRecorder, Clock clock) {
        this.verdictService = verdictService;
        this.consumerCheckRecorder = consumerCheckRecorder;
        this.clock = clock;
    }

    /** @param codes those of the distillery's batch */
    void store(OrganisationId brand, List<String> codes) {
        List<CountedCheck> checks = new ArrayList<>();
        for (DemoDealer dealer : DemoDealer.ALL) {
            for (int i = 0; i < AT_HOME; i++) {
                checks.add(check(codes, dealer.firstBottle() + i, dealer.city()));
            }
        }
        for (int i = 0; i < DIVERTED; i++) {
            checks.add(check(codes, DemoDealer.SHANTOU.firstBottle() + AT_HOME + i, DemoDealer.SHENZHEN.city()));
        }
        for (int i = 0; i < GIFT_CITIES.size(); i++) {
            checks.add(check(codes, DemoDealer.ZHENGZHOU.firstBottle() + AT_HOME + i, GIFT_CITIES.get(i)));
        }
        for (int i = 0; i < CHECKS_OF_COPIES; i++) {
            String city = GIFT_CITIES.get(i % GIFT_CITIES.size());
            checks.add(check(codes.get(COPIED), codes.size() + i, city, 1 + i % 2));
        }
        checks.sort(Comparator.comparingLong(CountedCheck::epochDay));
        consumerCheckRecorder.store(brand, checks);
    }

    private CountedCheck check(List<String> codes, int bottle, String city) {
        return check(codes.get(bottle), bottle, city, bottle % DAYS);
    }

    static String address(int consumer) {
        return "2001:db8:" + Integer.toHexString(consumer) + "::1";
    }

    /** @param consumer a number, which gives the check a network of its own */
    private CountedCheck check(String code, int consumer, String city, int daysAgo) {
        CheckLocation location = CheckLocation.located(List.of(city));
        return new CountedCheck(
                verdictService.look(code).checked().orElseThrow(),
                Duration.ofMillis(clock.millis()).toDays() - daysAgo,
                new CheckCountIncrement.Reader(location.region()),
                "",
                SourceNetwork.of(address(consumer)),
                location);
    }
}
