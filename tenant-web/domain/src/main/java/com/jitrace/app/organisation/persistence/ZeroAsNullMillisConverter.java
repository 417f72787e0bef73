package com.jitrace.app.organisation.persistence;

import jakarta.persistence.AttributeConverter;
import jakarta.persistence.Converter;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/** Like {@link EpochMillisConverter}, for a column that stores "never" as 0. {@code is null} finds no row. */
@Converter
public class ZeroAsNullMillisConverter implements AttributeConverter<Instant, Long> {
    @Override
    public Long convertToDatabaseColumn(@Nullable Instant time) {
        return millis(time);
    }

    @Override
    public @Nullable Instant convertToEntityAttribute(@Nullable Long millis) {
        return millis == null || millis == 0 ? null : Instant.ofEpochMilli(millis);
    }

    /** The value in the column. */
    public static long millis(@Nullable Instant time) {
        return time == null ? 0 : time.toEpochMilli();
    }
}
