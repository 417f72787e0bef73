package com.jitrace.app.web.rest.consumer;

import com.jitrace.app.web.rest.RequestValidation;
import jakarta.ws.rs.PathParam;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** The item in a resource's address. */
public class ItemPathParameters {
    /** Stands for "no GTIN" in the address, for codes whose page is /c/…. */
    private static final String NO_GTIN = "0".repeat(14);

    @PathParam("gtin")
    @Parameter(description = "14 digits; fourteen zeros for a code without a GTIN")
    private String gtin = "";

    @PathParam("serial")
    @Parameter(description = "The item's code")
    private String serial = "";

    String gtin() {
        return gtin;
    }

    /** Empty for a code without a GTIN. */
    Optional<String> namedGtin() {
        return Optional.of(gtin).filter(given -> !given.equals(NO_GTIN));
    }

    String serial() {
        return serial;
    }

    void refuseMalformedGtin() {
        if (!gtin.matches("[0-9]{14}")) {
            throw RequestValidation.refuse("GTIN", "A GTIN in this address has 14 digits.");
        }
    }
}
