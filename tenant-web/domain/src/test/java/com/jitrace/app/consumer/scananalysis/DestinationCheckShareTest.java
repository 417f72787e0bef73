package com.jitrace.app.consumer.scananalysis;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class DestinationCheckShareTest {

    @Test
    void fourItemsAreNeverEnough() {
        AlertThresholds keen = new AlertThresholds(35, 50, false, 1, 1);

        assertThat(new DestinationCheckShare(4, 4).isNoticeable(keen)).isFalse();
        assertThat(new DestinationCheckShare(5, 5).isNoticeable(keen)).isTrue();
    }

    @Test
    void theCapitalNeedsMoreItemsThanAnotherCity() {
        DestinationCheckShare sixOfTwenty = new DestinationCheckShare(6, 20);

        assertThat(sixOfTwenty.standsOutFrom(DestinationCheckShare.NONE.asUsual()))
                .isTrue();
        assertThat(sixOfTwenty.standsOutFrom(DestinationCheckShare.NONE.asUsualInCapital()))
                .isFalse();
    }

    @Test
    void whatOthersDoExcusesAShareButNotADiversionByAll() {
        assertThat(new DestinationCheckShare(25, 100).standsOutFrom(new DestinationCheckShare(200, 1_000).asUsual()))
                .isFalse();
        assertThat(new DestinationCheckShare(50, 100).standsOutFrom(new DestinationCheckShare(500, 1_000).asUsual()))
                .isTrue();
    }
}
