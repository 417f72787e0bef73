package com.jitrace.app.web.rest.work;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import com.jitrace.app.sync.projection.ProjectionProgress;
import com.jitrace.app.sync.projection.ProjectionRepository;
import com.jitrace.app.sync.projection.Projector;
import com.jitrace.app.sync.readmodel.ReadModelQueries;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The signed-in organisation's read model: its tables that are projected from the chain. */
@Path("readmodel")
@Produces("application/json")
@RequestScoped
@Allowed({Role.OPERATOR, Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
public class ReadModelResource {
    public record ReadModelAnswer(
            @Schema(description = "Of the last projected block")
            long height,

            @Schema(description = "A hash over all rows") String digest) {}

    @Inject
    private ReadModelQueries readModelQueries;

    @Inject
    private Projector projector;

    @Inject
    private ProjectionProgress progress;

    @Inject
    private Databases databases;

    @Inject
    private CurrentUser user;

    @Inject
    private ProjectionRepository projectionRepository;

    @GET
    @Operation(operationId = "getReadModel", summary = "Get the read model's height and digest")
    public ReadModelAnswer readModel() {
        return describe(user.required().organisation());
    }

    @POST
    @Path("rebuild")
    @Allowed({Role.OPERATOR, Role.BRAND_ADMIN})
    @Operation(
            operationId = "rebuildReadModel",
            summary = "Rebuild the read model",
            description = "Projects it again from the first block, beside the one in use.")
    public ReadModelAnswer rebuild() {
        OrganisationId organisation = user.required().organisation();
        projector.rebuild(organisation);
        return describe(organisation);
    }

    private ReadModelAnswer describe(OrganisationId organisation) {
        ProjectionProgress.Progress routed = progress.of(organisation);
        long height = routed.completeAt(databases.inTransaction(organisation, readModelQueries::cursor))
                .height();
        return new ReadModelAnswer(height, databases.inTransaction(organisation, projectionRepository::digest));
    }
}
