package com.jitrace.app.web.rest.passport;

import com.jitrace.app.web.rest.RequestValidation;
import jakarta.ws.rs.HeaderParam;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.QueryParam;
import java.time.DateTimeException;
import java.time.Instant;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.jspecify.annotations.Nullable;

/** What all reads of one passport have in common. */
public class DppQuery {
    @PathParam("id")
    @Parameter(description = "A passport's id or a GS1 Digital Link, percent-encoded; a GTIN; or a code")
    private String id = "";

    @HeaderParam("X-JiTrace-Passport-Key")
    @Parameter(description = "The token of a grant, for closed fields")
    private @Nullable String key;

    @QueryParam("date")
    @Parameter(description = "For the version at a time like 2027-02-18T09:00:00Z")
    private @Nullable String date;

    String id() {
        return id;
    }

    String key() {
        return key == null ? "" : key;
    }

    /** Milliseconds since 1970. */
    Optional<Long> time() {
        try {
            // a plus that was not encoded arrives as a blank
            return Optional.ofNullable(date)
                    .map(typed -> Instant.parse(typed.replace(' ', '+')).toEpochMilli());
        } catch (DateTimeException | ArithmeticException e) {
            throw RequestValidation.wrongForm("date", "a time like 2027-02-18T09:00:00Z");
        }
    }
}
