package com.jitrace.app.web.rest.care;

import com.jitrace.app.consumer.service.AfterSalesRefusal;
import com.jitrace.app.web.rest.RestResponses;
import jakarta.ws.rs.WebApplicationException;
import java.util.List;
import java.util.Optional;

/** Turns a refusal into its answer. */
final class AfterSalesRefusalResponses {
    private AfterSalesRefusalResponses() {}

    static void requireDone(Optional<AfterSalesRefusal> refusal) {
        refusal.ifPresent(reason -> {
            throw new WebApplicationException(RestResponses.refused(
                    reason.name(), "Nothing was changed", List.of(RestResponses.Fault.of("", reason.textKey()))));
        });
    }
}
