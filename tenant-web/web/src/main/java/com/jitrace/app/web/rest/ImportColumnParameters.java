package com.jitrace.app.web.rest;

import com.jitrace.app.organisation.importing.DirectImportService;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.table.NamedColumnChoices;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.QueryParam;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** The parameters by which a program answers the questions about a file's columns and encoding. */
public class ImportColumnParameters {
    @QueryParam("ignore")
    @Parameter(description = "The header of a column to leave out; it can be repeated")
    private List<String> ignored = List.of();

    @QueryParam("column")
    @Parameter(
            description =
                    "A field and the header of its column, like serial:Label; it is remembered for files with the same header")
    private List<String> matched = List.of();

    @QueryParam("accept")
    @Parameter(description = "The header of a column whose identifiers are meant as they are written")
    private List<String> accepted = List.of();

    @QueryParam("skip")
    @Parameter(
            description =
                    "The header of a column that marks rows to leave out; in movements and part records they are faults")
    private List<String> skipped = List.of();

    @QueryParam("charset")
    @DefaultValue("")
    @Parameter(description = "The encoding of a text file that is not Unicode, such as GBK or windows-1252")
    private String charset = "";

    public NamedColumnChoices choices() {
        return new NamedColumnChoices(matched, ignored, accepted, skipped, charset);
    }

    public DirectImportService.FileRequest in(String kind, ImportOptions options) {
        return new DirectImportService.FileRequest(kind, options, choices());
    }
}
