package com.jitrace.app.web.rest.cases;

import com.jitrace.app.channel.casefacts.DailyCheckCount;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(description = "The checks of one day at one place")
public record ChecksOfDay(
        @Schema(description = "Like 2026-11-25, in UTC") String day,
        @Schema(description = "ISO 3166-2, or empty") String region,

        @Schema(description = "The city in it, like CN-4403, or empty")
        String division,

        @Schema(description = "Whether the region is guessed from the network address")
        boolean guessed,

        int checks) {
    static ChecksOfDay of(DailyCheckCount day) {
        return new ChecksOfDay(
                day.day().toString(),
                day.place().region(),
                day.place().division(),
                day.place().guessed(),
                day.checks());
    }
}
