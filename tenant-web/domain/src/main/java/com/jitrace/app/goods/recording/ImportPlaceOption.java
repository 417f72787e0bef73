package com.jitrace.app.goods.recording;

import com.jitrace.app.organisation.importing.ImportOptions;
import java.util.Optional;

/** The place of all rows of a file, as an option of its import. */
public final class ImportPlaceOption {
    private ImportPlaceOption() {}

    public static ImportOptions of(Optional<PlaceInput> where) {
        return where.map(place -> ImportOptions.of("region", place.region()).with("city", place.city()))
                .orElse(ImportOptions.NONE);
    }

    public static Optional<PlaceInput> in(ImportOptions options) {
        return PlaceInput.read(options.text("region"), options.text("city"));
    }
}
