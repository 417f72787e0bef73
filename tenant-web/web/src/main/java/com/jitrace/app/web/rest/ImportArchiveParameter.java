package com.jitrace.app.web.rest;

import com.jitrace.app.goods.media.UploadedZip;
import com.jitrace.app.organisation.importing.ImportOptions;
import jakarta.ws.rs.QueryParam;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.jspecify.annotations.Nullable;

/** The parameter by which a sheet gets the ZIP file whose files its cells name. */
public class ImportArchiveParameter {
    @QueryParam("archive")
    @Parameter(description = "The id from POST /archives, if cells name files")
    private @Nullable String id;

    public ImportOptions in(ImportOptions options) {
        return id == null ? options : options.with(UploadedZip.OPTION, id);
    }
}
