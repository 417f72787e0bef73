package com.jitrace.app.web.rest;

import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.importing.ImportingAtOnce;
import jakarta.ws.rs.QueryParam;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** The parameter by which a program answers the fault {@code table.column-unclear}. */
public class IgnoredColumns {
    @QueryParam("ignore")
    @Parameter(description = "The header of a column to leave out; it can be repeated")
    private List<String> headers = List.of();

    public ImportingAtOnce.FileRequest in(String kind, ImportOptions options) {
        return new ImportingAtOnce.FileRequest(kind, options, headers);
    }
}
