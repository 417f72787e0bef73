package com.jitrace.app.web.rest.route;

import com.jitrace.app.exchange.route.IntegrationRouteFault;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** A fault of a document or of a run. */
@Schema(name = "RouteFaultAnswer")
public record RouteFaultResponse(
        @Schema(description = "Of a table, or the number of an EPCIS event; 0 for neither")
        int line,

        String column,
        String value,
        String code,
        String detail,
        String suggestion) {
    static List<RouteFaultResponse> of(List<IntegrationRouteFault> faults) {
        return faults.stream()
                .map(one -> new RouteFaultResponse(
                        one.line(),
                        one.column(),
                        one.value(),
                        one.code(),
                        one.sentence().english(),
                        one.suggestion()))
                .toList();
    }
}
