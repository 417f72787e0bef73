package com.jitrace.app.web.rest.label;

import com.jitrace.app.goods.printing.CodeOrderImporter;
import com.jitrace.app.organisation.importing.ImportOptions;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.QueryParam;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** The labels that are ordered with a file's codes. */
public class LabelOptions {
    @Parameter(description = "PDF, ZPL, SVG or CSV; without it, only codes are ordered")
    @QueryParam("format")
    @DefaultValue("")
    private String format = "";

    @Parameter(description = "Its id; without it, the standard design")
    @QueryParam("design")
    @DefaultValue("")
    private String design = "";

    @Parameter(description = "A partner's party; without it, the brand prints itself")
    @QueryParam("printer")
    @DefaultValue("")
    private String printer = "";

    public ImportOptions options() {
        return CodeOrderImporter.options(format, design, printer);
    }
}
