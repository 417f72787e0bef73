package com.jitrace.app.consumer.scananalysis;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.geo.CheckLocation;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Repeated page loads must not count as checks. */
class RepeatedLoadFilterTest {
    private static final String ITEM = "7F3KQ/12";
    private static final long DAY = 20_000;
    private static final CheckVisitorData PHONE = new CheckVisitorData("192.0.2.10", "Mozilla/5.0 (phone)", true);

    private final RepeatedLoadFilter devices = new RepeatedLoadFilter(new Random(1));

    @Test
    void aDeviceIsOneCheckADay() {
        assertThat(devices.visit(DAY, ITEM, PHONE, CheckLocation.NONE)).contains(new CheckCountIncrement.Reader(""));
        assertThat(devices.visit(DAY, ITEM, PHONE, CheckLocation.NONE)).isEmpty();
        assertThat(devices.visit(DAY + 1, ITEM, PHONE, CheckLocation.NONE))
                .contains(new CheckCountIncrement.Reader(""));
    }

    @Test
    void aLateVisitOfYesterdayDoesNotMakeTodaysDevicesUnknown() {
        assertThat(devices.visit(DAY, ITEM, PHONE, CheckLocation.NONE)).isPresent();
        assertThat(devices.visit(DAY - 1, ITEM, PHONE, CheckLocation.NONE)).isEmpty();
        assertThat(devices.visit(DAY, ITEM, PHONE, CheckLocation.NONE)).isEmpty();
    }

    @Test
    void anotherAddressInTheSamePrefixIsTheSameDeviceAndAnotherItemIsAnotherCheck() {
        assertThat(devices.visit(DAY, ITEM, PHONE, CheckLocation.NONE)).isPresent();
        assertThat(devices.visit(
                        DAY, ITEM, new CheckVisitorData("192.0.2.99", PHONE.userAgent(), true), CheckLocation.NONE))
                .isEmpty();
        assertThat(devices.visit(DAY, "7F3KQ/13", PHONE, CheckLocation.NONE)).isPresent();
        assertThat(devices.visit(
                        DAY, ITEM, new CheckVisitorData("2001:db8::1", PHONE.userAgent(), true), CheckLocation.NONE))
                .isPresent();
        assertThat(devices.visit(
                        DAY, ITEM, new CheckVisitorData("2001:db8::ffff", PHONE.userAgent(), true), CheckLocation.NONE))
                .isEmpty();
    }

    @Test
    void aPlaceThatIsToldLaterIsAddedToTheSameCheckOnce() {
        assertThat(devices.visit(DAY, ITEM, PHONE, CheckLocation.NONE)).contains(new CheckCountIncrement.Reader(""));
        assertThat(devices.visit(DAY, ITEM, PHONE, CheckLocation.named("DE-HH")))
                .contains(new CheckCountIncrement.Placed("DE-HH"));
        assertThat(devices.visit(DAY, ITEM, PHONE, CheckLocation.named("DE-HH")))
                .isEmpty();
        assertThat(devices.visit(DAY, ITEM, PHONE, CheckLocation.NONE)).isEmpty();
    }

    @Test
    void aDeviceCanCorrectItsPlaceTwice() {
        CheckLocation province = CheckLocation.named("CN-GD");
        CheckLocation position = CheckLocation.located(List.of("CN-3506"));
        assertThat(devices.visit(DAY, ITEM, PHONE, province)).contains(new CheckCountIncrement.Reader("CN-GD"));
        assertThat(devices.visit(DAY, ITEM, PHONE, position))
                .contains(new CheckCountIncrement.Corrected("CN-FJ", province));
        assertThat(devices.visit(DAY, ITEM, PHONE, CheckLocation.named("CN-4405")))
                .contains(new CheckCountIncrement.Corrected("CN-GD", position));
        assertThat(devices.visit(DAY, ITEM, PHONE, CheckLocation.named("CN-4403")))
                .isEmpty();
    }

    @Test
    void theSubnetsOfOneIpv6NetworkShareItsTwoChecks() {
        assertThat(IntStream.range(0, 256)
                        .mapToObj(i -> new CheckVisitorData("2001:db8:1:" + i + "::1", "Mozilla/5.0 (" + i + ")", true))
                        .flatMap(visit -> devices.visit(DAY, ITEM, visit, CheckLocation.NONE).stream()))
                .hasSize(2);
    }

    @Test
    void oneSubnetAddsTwoChecksAndOneRegionADay() {
        List<CheckCountIncrement> counted = IntStream.range(0, 50)
                .mapToObj(i -> devices.visit(
                        DAY,
                        ITEM,
                        new CheckVisitorData("192.0.2." + i, "Mozilla/5.0 (" + i + ")", true),
                        CheckLocation.named(i % 2 == 0 ? "DE-HH" : "FR-IDF")))
                .flatMap(Optional::stream)
                .toList();

        assertThat(counted)
                .containsExactly(new CheckCountIncrement.Reader("DE-HH"), new CheckCountIncrement.Reader(""));
    }
}
