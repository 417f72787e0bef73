package com.jitrace.app.exchange.epcis.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import com.jitrace.app.json.JsonFactory;
import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class EpcisSubscriptionScheduleTest {
    @ParameterizedTest
    @CsvSource({
        "Asia/Shanghai, 6, 2027-01-08T12:00:00Z, 2027-01-08T22:30:00Z",
        "Europe/Berlin, 2, 2027-03-27T12:00:00Z, 2027-03-28T01:30:00Z",
        "Europe/Berlin, 2, 2027-10-31T00:30:00Z, 2027-11-01T01:30:00Z",
        "Europe/Berlin, 2, 2027-10-31T01:10:00Z, 2027-10-31T01:30:00Z",
        "Australia/Lord_Howe, 6, 2027-04-03T12:00:00Z, 2027-04-03T20:00:00Z"
    })
    void aDailyTimeComesOnceOnEachDayOfItsZone(ZoneId zone, String hour, Instant after, Instant next) {
        EpcisSubscriptionSchedule schedule = new EpcisSubscriptionSchedule(
                JsonFactory.object().add("hour", hour).add("minute", "30").build());

        assertThat(Instant.ofEpochMilli(schedule.next(after.toEpochMilli(), zone)))
                .isEqualTo(next);
    }
}
