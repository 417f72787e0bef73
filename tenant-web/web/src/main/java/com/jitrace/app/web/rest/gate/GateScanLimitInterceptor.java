package com.jitrace.app.web.rest.gate;

import com.jitrace.app.supply.decision.GateScanInput;
import com.jitrace.app.web.rest.RequestValidation;
import jakarta.annotation.Priority;
import jakarta.json.JsonArray;
import jakarta.json.JsonObject;
import jakarta.json.JsonValue;
import jakarta.ws.rs.NameBinding;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.ext.Provider;
import jakarta.ws.rs.ext.ReaderInterceptor;
import jakarta.ws.rs.ext.ReaderInterceptorContext;
import java.io.IOException;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Checks the two lists of a scan request before it is bound, because their faults have codes of their own: SCANS and MEASURED. */
@Provider
@GateScanLimitInterceptor.Checked
@Priority(Priorities.USER + 1) // inside RequestBodyBinder, which asks for the body as a JSON object
public class GateScanLimitInterceptor implements ReaderInterceptor {
    /** Marks the method that takes a {@link GateScansRequest}. */
    @NameBinding
    @Retention(RetentionPolicy.RUNTIME)
    @Target({ElementType.TYPE, ElementType.METHOD})
    public @interface Checked {}

    @Override
    public @Nullable Object aroundReadFrom(ReaderInterceptorContext context) throws IOException {
        Object body = context.proceed();
        if (body instanceof JsonObject request) {
            scans(request).forEach(GateScanLimitInterceptor::checkMeasurements);
        }
        return body;
    }

    private static List<JsonValue> scans(JsonObject request) {
        if (!request.containsKey("scans") || request.isNull("scans")) {
            return List.of(request);
        }
        if (request.get("scans") instanceof JsonArray scans
                && !scans.isEmpty()
                && scans.size() <= GateScanInput.SCANS_MAX) {
            return scans;
        }
        throw RequestValidation.refuse("SCANS", "\"scans\" is a list of 1 to " + GateScanInput.SCANS_MAX + " scans.");
    }

    private static void checkMeasurements(JsonValue scan) {
        if (scan instanceof JsonObject fields && fields.containsKey("measured") && !fields.isNull("measured")) {
            boolean objects = fields.get("measured") instanceof JsonArray values
                    && values.stream().allMatch(JsonObject.class::isInstance);
            if (!objects) {
                throw GateScanRequest.wrongMeasurements();
            }
        }
    }
}
