package com.jitrace.app.consumer.scananalysis;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DestinationShareTest {

    @Test
    void fourItemsAreNeverEnough() {
        AlertThresholds keen = new AlertThresholds(35, 50, false, 1, 1);

        assertThat(new DestinationShare(4, 4).isNoticeable(keen)).isFalse();
        assertThat(new DestinationShare(5, 5).isNoticeable(keen)).isTrue();
    }

    @Test
    void theCapitalNeedsMoreItemsThanAnotherCity() {
        DestinationShare sixOfTwenty = new DestinationShare(6, 20);

        assertThat(sixOfTwenty.standsOutFrom(DestinationShare.NONE.asUsual())).isTrue();
        assertThat(sixOfTwenty.standsOutFrom(DestinationShare.NONE.asUsualInCapital()))
                .isFalse();
    }

    @Test
    void whatOthersDoExcusesAShareButNotADiversionByAll() {
        assertThat(new DestinationShare(25, 100).standsOutFrom(new DestinationShare(200, 1_000).asUsual()))
                .isFalse();
        assertThat(new DestinationShare(50, 100).standsOutFrom(new DestinationShare(500, 1_000).asUsual()))
                .isTrue();
    }
}
