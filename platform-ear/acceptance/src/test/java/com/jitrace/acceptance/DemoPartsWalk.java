package com.jitrace.acceptance;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.launcher.process.DeadlinePoller;
import java.time.Duration;
import java.util.List;

/** The demo must have parts for everything that the README suggests to try. */
public record DemoPartsWalk(SharedSite site) {
    public void partsAreTracedBothWays() {
        Client brand = Client.of(site.url(), "brand-admin");
        assertThat(brand.text("/api/v1/trace/back?of=" + codes("ASSEMBLED").get(0)))
                .contains("Magnum bottle", "Natural cork 49");
        assertThat(brand.text("/api/v1/trace/forward?of=" + codes("BUILT_IN").get(0)))
                .contains("Magnum Cuvée du Moulin 2019");
        assertThat(Web.get(site.parts("ASSEMBLED").get(0) + "?lang=en").body())
                .contains("What is inside", "Natural cork 49");
    }

    /** These brands are seeded last, while other tests run. */
    public void theCellMakersNoticeReachesTheBikeMaker() {
        assertThat(DeadlinePoller.await(
                        Duration.ofMinutes(8),
                        () -> !site.parts("WITH_BAD_CELLS").isEmpty()
                                && Client.of(site.url(), "bikes-admin")
                                        .text("/api/v1/quality-notices")
                                        .contains("CRITICAL")))
                .isTrue();
        Client bikes = Client.of(site.url(), "bikes-admin");
        assertThat(bikes.text("/api/v1/transports")).contains("Example Freight", "51.05");
        assertThat(codes("WITH_BAD_CELLS"))
                .hasSize(2)
                .allSatisfy(bike ->
                        assertThat(bikes.text("/api/v1/trace/back?of=" + bike)).contains("BAT-101"));
    }

    private List<String> codes(String state) {
        return site.parts(state).stream()
                .map(link -> link.replaceFirst(".*/", ""))
                .toList();
    }
}
