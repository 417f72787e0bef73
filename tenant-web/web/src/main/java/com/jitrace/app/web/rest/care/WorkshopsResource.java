package com.jitrace.app.web.rest.care;

import com.jitrace.app.consumer.service.WorkshopAppointmentService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The partners that may write the signed-in brand's service books. */
@Path("workshops")
@Produces("application/json")
@RequestScoped
@Allowed(Role.BRAND_ADMIN)
public class WorkshopsResource {
    public record WorkshopRequest(
            String party,

            @Schema(description = "False ends the appointment")
            boolean appointed) {}

    public record WorkshopAnswer(
            String party,
            String name,

            @Schema(description = "Whether it has an authorisation in force, which it needs to write")
            boolean authorised) {}

    @Inject
    private WorkshopAppointmentService workshopAppointmentService;

    @GET
    @Operation(operationId = "listWorkshops", summary = "List the workshops")
    public List<WorkshopAnswer> all() {
        return workshopAppointmentService.all().stream()
                .filter(WorkshopAppointmentService.WorkshopChoice::appointed)
                .map(one -> new WorkshopAnswer(one.party().value(), one.name(), one.authorised()))
                .toList();
    }

    @POST
    @Consumes("application/json")
    @Operation(operationId = "setWorkshop", summary = "Appoint or dismiss a workshop")
    public void set(WorkshopRequest request) {
        AfterSalesRefusalResponses.requireDone(
                request.appointed()
                        ? workshopAppointmentService.appoint(new PartyId(request.party()))
                        : workshopAppointmentService.dismiss(new PartyId(request.party())));
    }
}
