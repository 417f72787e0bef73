package com.jitrace.demo;

import com.jitrace.app.consumer.scananalysis.CheckCountIncrement;
import com.jitrace.app.consumer.scananalysis.CheckedItem;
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
import java.util.Optional;

/** A month of consumers' checks for the demo: mostly honest ones, two diverted deliveries, a copied code, a refilled bottle and leaked labels. */
@ApplicationScoped
class DemoMonthOfChecks {
    /** The item whose code is copied. */
    static final int COPIED = 160;

    private static final int DAYS = 30;
    private static final int REFILLED = 7;
    private static final List<String> AT_HOME =
            List.of("DE-HH", "DE-HH", "DE-NI", "DE-BE", "DE-NW", "DE-BY", "DE-SH", "SE-AB", "", "", "");
    private static final List<String> ABROAD = List.of("IT-25", "IT-25", "IT-62", "AT-9");
    private static final List<String> OF_COPIES = List.of("DE-HH", "SE-AB", "DE-BE");

    private final VerdictService verdictService;
    private final ConsumerCheckRecorder consumerCheckRecorder;
    private final Clock clock;
    private final DemoSilentPartner silent;

    @Inject
    DemoMonthOfChecks(
            VerdictService verdictService,
            ConsumerCheckRecorder consumerCheckRecorder,
            Clock clock,
            DemoSilentPartner silent) {
        this.silent = silent;
        this.verdictService = verdictService;
        this.consumerCheckRecorder = consumerCheckRecorder;
        this.clock = clock;
    }

    /** @param codes those of the demo's first batch, of which the distributor has 200 and has sold ten; call it as the brand's administrator */
    void live(OrganisationId brand, List<String> codes, DemoGoodsJourney.ChainWait done) {
        done.until(() -> item(codes, REFILLED).saleLeaf() > 0);
        silent.supply(brand, item(codes, 0).ref(), done);
        Month month = new Month(Duration.ofMillis(clock.millis()).toDays());
        for (int i = 0; i < 48; i++) {
            month.add(item(codes, 20 + i), i * 7 % DAYS, AT_HOME.get(i % AT_HOME.size()), 1 + i % 3);
        }
        for (int i = 0; i < 24; i++) {
            month.add(item(codes, 100 + i), i % 9, ABROAD.get(i % ABROAD.size()), 1);
        }
        for (int day = 0; day < OF_COPIES.size(); day++) {
            month.add(item(codes, COPIED), 1 + day, OF_COPIES.get(day), 4);
        }
        for (int i = 0; i < 4; i++) {
            month.add(item(codes, 960 + i), 12 + i, ABROAD.get(i), 1);
        }
        for (int i = 0; i < 56; i++) {
            month.checks()
                    .add(new CountedCheck(
                            item(codes, DemoSilentPartner.FIRST_ITEM + 2 * i),
                            month.today() - i % 20,
                            new CheckCountIncrement.Reader(""),
                            i < 25 ? "ES" : "PL",
                            month.nextSource()));
        }
        month.add(item(codes, REFILLED), 0, "DE-HH", 21);
        consumerCheckRecorder.store(
                brand,
                month.checks().stream()
                        .sorted(Comparator.comparingLong(CountedCheck::epochDay))
                        .toList());
    }

    private CheckedItem item(List<String> codes, int index) {
        return verdictService
                .verifyToProve(Optional.empty(), codes.get(index), CheckLocation.NONE)
                .checked()
                .orElseThrow();
    }

    private record Month(long today, List<CountedCheck> checks) {
        Month(long today) {
            this(today, new ArrayList<>());
        }

        void add(CheckedItem item, int daysAgo, String region, int times) {
            for (int i = 0; i < times; i++) {
                checks.add(new CountedCheck(
                        item, today - daysAgo, new CheckCountIncrement.Reader(region), "", nextSource()));
            }
        }

        /** Each check comes from a network of its own. */
        SourceNetwork nextSource() {
            return SourceNetwork.of("2001:db8:" + Integer.toHexString(checks.size()) + "::1");
        }
    }
}
