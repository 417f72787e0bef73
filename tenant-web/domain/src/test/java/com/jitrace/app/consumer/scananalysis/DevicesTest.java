package com.jitrace.app.consumer.scananalysis;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Repeated page loads must not count as checks. */
class DevicesTest {
    private static final String ITEM = "7F3KQ/12";
    private static final long DAY = 20_000;
    private static final Visit PHONE = new Visit("192.0.2.10", "Mozilla/5.0 (phone)", true);

    private final Devices devices = new Devices(new Random(1));

    @Test
    void aDeviceIsOneCheckADay() {
        assertThat(devices.visit(DAY, ITEM, PHONE, "")).contains(new Addition.Reader(""));
        assertThat(devices.visit(DAY, ITEM, PHONE, "")).isEmpty();
        assertThat(devices.visit(DAY + 1, ITEM, PHONE, "")).contains(new Addition.Reader(""));
    }

    @Test
    void aLateVisitOfYesterdayDoesNotMakeTodaysDevicesUnknown() {
        assertThat(devices.visit(DAY, ITEM, PHONE, "")).isPresent();
        assertThat(devices.visit(DAY - 1, ITEM, PHONE, "")).isEmpty();
        assertThat(devices.visit(DAY, ITEM, PHONE, "")).isEmpty();
    }

    @Test
    void anotherAddressInTheSamePrefixIsTheSameDeviceAndAnotherItemIsAnotherCheck() {
        assertThat(devices.visit(DAY, ITEM, PHONE, "")).isPresent();
        assertThat(devices.visit(DAY, ITEM, new Visit("192.0.2.99", PHONE.userAgent(), true), ""))
                .isEmpty();
        assertThat(devices.visit(DAY, "7F3KQ/13", PHONE, "")).isPresent();
        assertThat(devices.visit(DAY, ITEM, new Visit("2001:db8::1", PHONE.userAgent(), true), ""))
                .isPresent();
        assertThat(devices.visit(DAY, ITEM, new Visit("2001:db8::ffff", PHONE.userAgent(), true), ""))
                .isEmpty();
    }

    @Test
    void aPlaceThatIsToldLaterIsAddedToTheSameCheckOnce() {
        assertThat(devices.visit(DAY, ITEM, PHONE, "")).contains(new Addition.Reader(""));
        assertThat(devices.visit(DAY, ITEM, PHONE, "DE-HH")).contains(new Addition.Placed("DE-HH"));
        assertThat(devices.visit(DAY, ITEM, PHONE, "DE-HH")).isEmpty();
        assertThat(devices.visit(DAY, ITEM, PHONE, "FR-IDF")).isEmpty();
    }

    @Test
    void theSubnetsOfOneIpv6NetworkShareItsTwoChecks() {
        assertThat(IntStream.range(0, 256)
                        .mapToObj(i -> new Visit("2001:db8:1:" + i + "::1", "Mozilla/5.0 (" + i + ")", true))
                        .flatMap(visit -> devices.visit(DAY, ITEM, visit, "").stream()))
                .hasSize(2);
    }

    @Test
    void oneSubnetAddsTwoChecksAndOneRegionADay() {
        List<Addition> counted = IntStream.range(0, 50)
                .mapToObj(i -> devices.visit(
                        DAY,
                        ITEM,
                        new Visit("192.0.2." + i, "Mozilla/5.0 (" + i + ")", true),
                        i % 2 == 0 ? "DE-HH" : "FR-IDF"))
                .flatMap(Optional::stream)
                .toList();

        assertThat(counted).containsExactly(new Addition.Reader("DE-HH"), new Addition.Reader(""));
    }
}
