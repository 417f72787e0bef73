package com.jitrace.demo;

import com.jitrace.app.consumer.hiddencode.HiddenCodeService;
import com.jitrace.app.consumer.ownership.OwnableItemFinder;
import com.jitrace.app.consumer.scananalysis.CheckVisitorData;
import com.jitrace.app.geo.CheckLocation;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Map;

/** Some of the buyers who have checked the demo's baijiu in their own city open it, so that its dealers have sales and an opening rate. */
@ApplicationScoped
class DemoOpenedBottles {
    private static final Map<DemoDealer, Integer> OPENED =
            Map.of(DemoDealer.SHENZHEN, 9, DemoDealer.ZHENGZHOU, 4, DemoDealer.SHANTOU, 1);

    private final OwnableItemFinder ownableItemFinder;
    private final HiddenCodeService hiddenCodeService;

    @Inject
    DemoOpenedBottles(OwnableItemFinder ownableItemFinder, HiddenCodeService hiddenCodeService) {
        this.ownableItemFinder = ownableItemFinder;
        this.hiddenCodeService = hiddenCodeService;
    }

    /** Both lists are those of the distillery's batch. */
    void open(List<String> codes, List<String> hiddenCodes) {
        OPENED.forEach((dealer, count) -> {
            for (int bottle = dealer.firstBottle(); bottle < dealer.firstBottle() + count; bottle++) {
                HiddenCodeService.Outcome outcome = hiddenCodeService.use(
                        ownableItemFinder.find(codes.get(bottle)).orElseThrow(),
                        hiddenCodes.get(bottle),
                        CheckLocation.located(List.of(dealer.city())),
                        new CheckVisitorData(DemoCityChecks.address(bottle), "Mozilla/5.0", true));
                if (!(outcome instanceof HiddenCodeService.Accepted)) {
                    throw new IllegalStateException("a bottle of the demo was not opened: " + outcome);
                }
            }
        });
    }
}
