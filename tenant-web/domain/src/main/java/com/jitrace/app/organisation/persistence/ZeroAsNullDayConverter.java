package com.jitrace.app.organisation.persistence;

import jakarta.persistence.AttributeConverter;
import jakarta.persistence.Converter;
import java.time.LocalDate;
import org.jspecify.annotations.Nullable;

/** A day in a column that counts days since 1970, and stores no day as 0. A query must compare with {@link LocalDate#EPOCH}. */
@Converter
public class ZeroAsNullDayConverter implements AttributeConverter<LocalDate, Integer> {
    @Override
    public Integer convertToDatabaseColumn(@Nullable LocalDate day) {
        return day == null ? 0 : Math.toIntExact(day.toEpochDay());
    }

    @Override
    public @Nullable LocalDate convertToEntityAttribute(@Nullable Integer days) {
        return days == null || days == 0 ? null : LocalDate.ofEpochDay(days);
    }
}
