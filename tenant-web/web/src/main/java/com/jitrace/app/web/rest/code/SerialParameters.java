package com.jitrace.app.web.rest.code;

import com.jitrace.app.goods.adoption.SerialImporter;
import com.jitrace.app.goods.adoption.SerialListOptions;
import com.jitrace.app.organisation.importing.ImportOptions;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.QueryParam;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** What a request says of a file of serials. */
public class SerialParameters {
    @QueryParam("gtin")
    @DefaultValue("")
    @Parameter(description = "Of the product; a table can name it in each row instead")
    private String gtin = "";

    @QueryParam("alone")
    @Parameter(description = "true for codes, links and makers' marks that are printed without a GTIN")
    private boolean alone;

    @QueryParam("random")
    @Parameter(description = "true states that they cannot be guessed")
    private boolean random;

    String gtin() {
        return gtin;
    }

    SerialListOptions form() {
        return new SerialListOptions(!alone, random);
    }

    public ImportOptions options() {
        return SerialImporter.options(gtin, form());
    }
}
