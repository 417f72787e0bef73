package com.jitrace.app.sync.projection;

import com.jitrace.app.geo.TimeZones;
import com.jitrace.app.sync.readmodel.ItemJourneyStep;
import com.jitrace.chain.entry.SellStatement;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Map;
import java.util.Optional;

/**
 * Tells when sales happened. An entry's time may be only three days old, so a sale that is reported later has its day in the commitment of its
 * place. Without the opening of that commitment, a sale counts at the entry's time.
 *
 * @param days by commitment
 */
record SaleTimes(Map<String, LocalDate> days) {
    long of(SellStatement sale, long blockTime) {
        long at = sale.details().at().orElse(blockTime);
        return sale.details()
                .place()
                .map(place -> of(place.open().orElse(""), place.region(), at))
                .orElse(at);
    }

    /** When any recorded step happened. */
    long of(ItemJourneyStep step) {
        return step.act().equals("sell") ? of(step.opening(), step.region(), step.happenedAt()) : step.happenedAt();
    }

    /** A sale of an earlier day counts at that day's noon. */
    private long of(String commitment, String region, long at) {
        return Optional.ofNullable(days.get(commitment))
                .filter(day -> day.isBefore(TimeZones.day(at, region)))
                .map(day -> day.atTime(LocalTime.NOON)
                        .atZone(TimeZones.of(region))
                        .toInstant()
                        .toEpochMilli())
                .orElse(at);
    }
}
