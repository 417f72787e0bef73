package com.jitrace.app.consumer.scananalysis;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Checks as they reach an item's history, also from web nodes that do not know each other's devices. */
class SourceNetworkCheckCountsTest {
    private static final long DAY = 20_000;
    private static final CheckedItem ITEM = new CheckedItem(
            new OrganisationId("0".repeat(32)),
            new BatchRef("7F3KQ"),
            0,
            ProductId.NONE,
            "",
            "released",
            0,
            ItemExpectedLocation.UNKNOWN);

    private CheckHistory history = CheckHistory.NONE;

    @Test
    void oneSourceMakesNoCrowdNotEvenWithAPasserByAndNamesOnePlace() {
        for (int day = 0; day < 30; day++) {
            for (int node = 0; node < 4; node++) {
                check(day, 1, "R-" + day);
            }
            check(day, 100 + day, "");
        }

        assertThat(history.checks()).isEqualTo(150);
        assertThat(history.score().level()).isEqualTo(SuspicionLevel.ALERT);
        assertThat(history.regions()).containsExactly("R-0");
        assertThat(history.sources()).isEqualTo(31);
    }

    @Test
    void threeSourcesAreACrowd() {
        IntStream.range(0, 12).forEach(i -> check(i / 3, 1 + i % 3, ""));

        assertThat(history.score().level()).isEqualTo(SuspicionLevel.AMBER);
    }

    @Test
    void eachCheckWithoutAStoredSourceIsIndependent() {
        IntStream.range(0, 12).forEach(i -> check(i / 3, SourceNetwork.UNKNOWN_HASH, "R-" + i));

        assertThat(history.score().level()).isEqualTo(SuspicionLevel.AMBER);
        assertThat(history.regions()).hasSize(12);
        assertThat(history.sources()).isEqualTo(12);
    }

    @Test
    void manySourcesFitTheirColumnAndAreReadAgain() {
        IntStream.range(0, 500).forEach(i -> check(0, 65_000 + i, "R-1"));

        assertThat(history.sources()).isEqualTo(500);
        assertThat(history.voices().text()).hasSizeLessThan(1_000);
        assertThat(SourceNetworkCheckCounts.parse(history.voices().text())).isEqualTo(history.voices());
    }

    @Test
    void aSourceIsASlash24OrASlash48() {
        assertThat(SourceNetwork.of("192.0.2.1"))
                .isEqualTo(SourceNetwork.of("::ffff:192.0.2.200"))
                .isNotEqualTo(SourceNetwork.of("192.0.3.1"));
        assertThat(SourceNetwork.of("2001:db8::1"))
                .isEqualTo(SourceNetwork.of("2001:db8:0:ff::2"))
                .isNotEqualTo(SourceNetwork.of("2001:db8:1::1"));
    }

    private void check(int day, int sourceHash, String region) {
        history = history.plus(
                new CountedCheck(ITEM, DAY + day, new CheckCountIncrement.Reader(region), "", SourceNetwork.of("")),
                sourceHash,
                AlertThresholds.DEFAULT);
    }
}
