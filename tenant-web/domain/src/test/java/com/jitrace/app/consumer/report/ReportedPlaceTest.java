package com.jitrace.app.consumer.report;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.geo.CheckLocation;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReportedPlaceTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            广东省汕头市潮南区 | ''       | CN-440514 | 汕头市
            ''                | 潮南区    | CN-440514 | 潮南区
            河南省             | ''       | CN-HA     | ''
            CN-GD · 广东省     | 深圳市    | CN-4403   | 深圳市
            Hamburg           | Qqqqqq   | DE-HH     | Qqqqqq
            ''                | Qqqqqq   | ''        | Qqqqqq
            """)
    void eitherFieldMayHaveThePlace(String region, String city, String area, String stored) {
        assertThat(ReportedPlace.read(region, city)).contains(new ReportedPlace(CheckLocation.named(area), stored));
    }

    @Test
    void anUnknownRegionIsRefused() {
        assertThat(ReportedPlace.read("Qqqqqq", "")).isEmpty();
    }
}
