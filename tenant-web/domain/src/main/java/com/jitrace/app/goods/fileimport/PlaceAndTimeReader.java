package com.jitrace.app.goods.fileimport;

import com.jitrace.app.geo.UnresolvedPlaceInput;
import com.jitrace.app.goods.movement.step.ImportableMovementKind;
import com.jitrace.app.goods.movement.step.MovementAction;
import com.jitrace.app.goods.movement.step.MovementTimeLimits;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.organisation.importing.ImportFileCheck;
import com.jitrace.app.table.MappedTable.FieldRow;
import com.jitrace.app.text.LocalisableMessage;
import java.time.ZoneId;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Reads where and when the rows of one file happened, and reports what cannot be read. */
final class PlaceAndTimeReader {
    private static final int CITY_CHARACTERS_MAX = 80;
    private static final int SUGGESTED_PLACES_MAX = 100;

    private final ImportFileCheck check;
    private final ZoneId zone;
    private final long now;
    private final Map<UnresolvedPlaceInput, Optional<PlaceInput>> places = new HashMap<>();
    private final Map<UnresolvedPlaceInput, String> suggestedPlaces = new HashMap<>();

    PlaceAndTimeReader(ImportFileCheck check, long now) {
        this.check = check;
        this.zone = MovementImporter.zone(check.options());
        this.now = now;
    }

    Optional<PlaceInput> where(FieldRow row, boolean required) {
        String city = row.text(MovementColumns.CITY);
        if (city.length() > CITY_CHARACTERS_MAX) {
            city = city.substring(0, CITY_CHARACTERS_MAX);
            check.fault(MovementImportFaultCode.CITY_TOO_LONG
                    .in(row, MovementColumns.CITY)
                    .withSuggestion(city));
        }
        // a country alone may be that of the receiver or of the origin
        boolean placed =
                required || !city.isEmpty() || !row.text(MovementColumns.REGION).isEmpty();
        UnresolvedPlaceInput typed = new UnresolvedPlaceInput(
                row.text(MovementColumns.REGION), city, placed ? row.text(MovementColumns.COUNTRY) : "");
        Optional<PlaceInput> place = places.computeIfAbsent(typed, PlaceInput::read);
        if (place.isEmpty() && (required || !typed.region().isEmpty())) {
            MovementImportFaultCode problem = typed.region().isEmpty()
                    ? MovementImportFaultCode.REGION_MISSING
                    : MovementImportFaultCode.REGION_UNKNOWN;
            check.fault(problem.in(row, MovementColumns.REGION).withSuggestion(candidates(typed)));
        } else if (place.isEmpty() && !city.isEmpty()) {
            check.noteOnce(LocalisableMessage.of("table.unplaced", city));
        }
        return place;
    }

    private String candidates(UnresolvedPlaceInput place) {
        return suggestedPlaces.size() < SUGGESTED_PLACES_MAX
                ? suggestedPlaces.computeIfAbsent(place, one -> String.join(" ", one.candidates()))
                : suggestedPlaces.getOrDefault(place, "");
    }

    /** Empty for now, and after a fault. */
    Optional<Long> at(FieldRow row) {
        String day = row.text(MovementColumns.AT);
        String typed = day.contains(":") || !row.file().has(MovementColumns.AT)
                ? day
                : (day + " " + row.text(MovementColumns.TIME_OF_DAY)).strip();
        if (typed.isEmpty()) {
            return Optional.empty();
        }
        List<Long> meanings = MovementTimeLimits.meanings(typed, zone, now);
        Optional<Long> recent = meanings.stream()
                .filter(time -> MovementTimeLimits.isRecent(time, now))
                .findFirst();
        ImportableMovementKind act = MovementImporter.act(check.options());
        boolean mayBeOld = act == ImportableMovementKind.PARTNER_SALE
                || act == ImportableMovementKind.STEP
                || (act == ImportableMovementKind.SELL
                        && meanings.stream()
                                .anyMatch(time -> MovementTimeLimits.fits(time, now, new MovementAction.Sell(false))));
        if (recent.isEmpty() && mayBeOld) {
            // the engine checks its age; a day like 3/4/2027 must be written clearly
            return Optional.of(meanings)
                    .filter(all -> all.size() == 1)
                    .map(List::getFirst)
                    .or(() -> {
                        check.fault(MovementImportFaultCode.TIME_FORM
                                .in(row, MovementColumns.AT)
                                .withValue(typed));
                        return Optional.empty();
                    });
        }
        if (recent.isEmpty()) {
            // no suggestion: a program that took it would record another day
            MovementImportFaultCode problem =
                    meanings.isEmpty() ? MovementImportFaultCode.TIME_FORM : MovementImportFaultCode.TIME_WINDOW;
            check.fault(problem.in(row, MovementColumns.AT, zone.getId()).withValue(typed));
        }
        return recent;
    }
}
