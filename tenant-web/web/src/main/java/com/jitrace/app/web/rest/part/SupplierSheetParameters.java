package com.jitrace.app.web.rest.part;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.supply.registration.SupplierSheetImporter;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.QueryParam;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** The parameters that say whose sheet a file is. */
public class SupplierSheetParameters {
    @QueryParam("party")
    @DefaultValue("")
    @Parameter(description = "The supplier's party, from /allotments")
    private String party = "";

    @QueryParam("product")
    @DefaultValue("")
    @Parameter(description = "The part number's id")
    private String product = "";

    public ImportOptions options() {
        return SupplierSheetImporter.options(new PartyId(party), product);
    }
}
