package com.jitrace.app.consumer.ownership;

import com.jitrace.app.consumer.verification.RecordedCityName;
import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.geo.Cities;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;

/**
 * Where and when a buyer says the item was bought.
 *
 * @param region ISO 3166-2, or a country like FR-ZZZ
 * @param city a known city of that region, an address in it, or ""
 */
public record PurchaseDetails(String region, String city, LocalDate day) {
    Optional<OwnerRequestRefusalReason> fault(OwnableItem item) {
        if (!AreaHierarchy.knownOnChain(region) || publicCity().isEmpty()) {
            return Optional.of(OwnerRequestRefusalReason.PLACE);
        }

        return firstDay(item).filter(day::isBefore).isPresent()
                        || day.isAfter(day(item.now()).plusDays(1))
                ? Optional.of(OwnerRequestRefusalReason.DAY)
                : Optional.empty();
    }

    /** The name that is recorded: never free text or a county, because each reader of the code sees it. Empty for an unknown city. */
    Optional<String> publicCity() {
        boolean listed = city.isEmpty()
                || Cities.named(city).stream()
                        .anyMatch(known ->
                                known.region().equals(region) && known.name().equals(city));
        return listed
                ? Optional.of(city)
                : AdministrativeDivisions.of(region, city).map(RecordedCityName::of);
    }

    /** A day before the release, as the last one is a day after today: the buyer's day is not that of UTC. */
    static Optional<LocalDate> firstDay(OwnableItem item) {
        return item.verdict().events().stream()
                .findFirst()
                .map(event -> day(event.happenedAt()).minusDays(1));
    }

    private static LocalDate day(long millis) {
        return LocalDate.ofInstant(Instant.ofEpochMilli(millis), ZoneOffset.UTC);
    }
}
