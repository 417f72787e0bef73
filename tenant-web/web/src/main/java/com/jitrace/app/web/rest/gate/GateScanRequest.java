package com.jitrace.app.web.rest.gate;

import com.jitrace.app.supply.decision.GateScanInput;
import com.jitrace.app.supply.specification.MeasuredValues;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.part.MeasurementRequest;
import jakarta.ws.rs.WebApplicationException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

public record GateScanRequest(
        @Schema(description = "What was scanned, up to 500 characters; empty for a part without a code")
        String code,

        @Schema(
                description =
                        "The device's own id for the scan, 1 to 36 visible ASCII characters; a scan that is sent again with it gets the first answer")
        Optional<String> id,

        @Schema(description = "When it was scanned, in milliseconds since 1970")
        Optional<Long> at,

        Optional<List<MeasurementRequest>> measured,

        @Schema(description = "The device let the part in while it had no network")
        Optional<Boolean> acceptedOffline,

        @Schema(description = "The device put the part aside while it had no network")
        Optional<Boolean> asideOffline) {
    private static final Pattern CLIENT_ID = Pattern.compile("[!-~]{1,36}");
    private static final int SEEN_CHARACTERS_MAX = 500;
    private static final long MILLIS_MAX = 9_007_199_254_740_991L;

    GateScanInput scan() {
        if (code.length() > SEEN_CHARACTERS_MAX) {
            throw RequestValidation.refuse(
                    "CODE", "What was scanned has up to " + SEEN_CHARACTERS_MAX + " characters.");
        }
        if (id.isPresent() && !CLIENT_ID.matcher(id.get()).matches()) {
            throw RequestValidation.refuse("ID", "\"id\" has 1 to 36 visible ASCII characters; a UUID is best.");
        }
        if (at.isPresent() && at.get() > MILLIS_MAX) {
            throw RequestValidation.wrongForm("at", "a whole number from 0 to " + MILLIS_MAX);
        }
        return new GateScanInput(id, code, at, measured.map(GateScanRequest::values), offline());
    }

    private GateScanInput.Offline offline() {
        if (acceptedOffline.orElse(false)) {
            return GateScanInput.Offline.LET_IN;
        }
        return asideOffline.orElse(false) ? GateScanInput.Offline.PUT_ASIDE : GateScanInput.Offline.NOTHING;
    }

    private static MeasuredValues values(List<MeasurementRequest> measurements) {
        try {
            Map<String, MeasuredValues.Value> byName = new LinkedHashMap<>();
            measurements.forEach(one -> byName.put(one.name(), one.measured()));
            return new MeasuredValues(byName);
        } catch (IllegalArgumentException misformed) {
            throw wrongMeasurements();
        }
    }

    static WebApplicationException wrongMeasurements() {
        return RequestValidation.refuse(
                "MEASURED", "\"measured\" is a list of {\"name\",\"value\",\"unit\"}: decimals as texts, UCUM units.");
    }
}
