package com.jitrace.app.web.rest.consumer;

import com.jitrace.app.web.publicpage.VerdictQuery;
import com.jitrace.app.web.rest.RequestValidation;
import jakarta.ws.rs.PathParam;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** The item in a resource's address. */
public class ItemPathParameters {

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
        return VerdictQuery.namedGtin(gtin);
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
