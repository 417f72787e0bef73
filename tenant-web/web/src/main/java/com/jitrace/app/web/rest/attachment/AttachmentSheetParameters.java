package com.jitrace.app.web.rest.attachment;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.supply.attachment.AttachmentImporter;
import jakarta.ws.rs.QueryParam;
import java.util.Objects;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.jspecify.annotations.Nullable;

/** The parameters of a sheet of attachments. */
public class AttachmentSheetParameters {
    static final String PARTY = "A supplier's own party for the brand; not needed with only one customer";

    @QueryParam("party")
    @Parameter(description = PARTY)
    private @Nullable String party;

    @QueryParam("kind")
    @Parameter(description = "The kind of file of the rows that name none")
    private @Nullable String kind;

    public ImportOptions options() {
        return AttachmentImporter.options(
                new PartyId(Objects.requireNonNullElse(party, "")), Objects.requireNonNullElse(kind, ""));
    }
}
