package com.jitrace.app.web.rest.gate;

import com.jitrace.app.supply.decision.GateScanInput;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RequestWithAlternatives;
import com.jitrace.app.web.rest.part.MeasurementRequest;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

@Schema(description = "One scan, or several in scans")
public record GateScansRequest(
        @Schema(description = "1 to 100 scans; the other fields are then not used")
        Optional<List<GateScanRequest>> scans,

        @Schema(description = "Without scans: what was scanned, up to 500 characters; empty for a part without a code")
        Optional<String> code,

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
        Optional<Boolean> asideOffline)
        implements RequestWithAlternatives {

    @Override
    public Set<String> unused(Set<String> sent) {
        return sent.contains("scans")
                ? Set.of("code", "id", "at", "measured", "acceptedOffline", "asideOffline")
                : Set.of();
    }

    /** One faulty scan refuses them all, before any is judged. */
    List<GateScanInput> all() {
        return scans
                .orElseGet(() -> List.of(new GateScanRequest(
                        RequestValidation.text(code, "code"), id, at, measured, acceptedOffline, asideOffline)))
                .stream()
                .map(GateScanRequest::scan)
                .toList();
    }
}
