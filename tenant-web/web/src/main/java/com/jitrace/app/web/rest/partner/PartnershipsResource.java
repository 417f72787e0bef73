package com.jitrace.app.web.rest.partner;

import com.jitrace.app.governance.tier.PartnershipOfferService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.partner.PartnershipState;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The brands for which the signed-in organisation works, or is asked to. */
@Path("partnerships")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER})
public class PartnershipsResource {
    public record PartnershipAnswer(
            @Schema(description = "Your own party for this brand")
            String party,

            String brand,
            PartnershipState state) {}

    @Inject
    private PartnershipOfferService partnershipOfferService;

    @GET
    @Operation(operationId = "listPartnerships", summary = "List the brands that you work for")
    public List<PartnershipAnswer> all() {
        return partnershipOfferService.all().stream()
                .map(one -> new PartnershipAnswer(one.party().value(), one.brand(), one.state()))
                .toList();
    }

    @POST
    @Path("{party}/acceptances")
    @RequiredApiScope(ApiKeyScope.PARTNERS)
    @Operation(
            operationId = "acceptPartnership",
            summary = "Accept a brand's offer",
            description = "Your first record for the brand does the same.")
    public void accept(@PathParam("party") String party) {
        if (!partnershipOfferService.accept(new PartyId(party))) {
            throw RequestValidation.notFound();
        }
    }

    @POST
    @Path("{party}/endings")
    @RequiredApiScope(ApiKeyScope.PARTNERS)
    @Operation(operationId = "leavePartnership", summary = "Decline an offer, or leave a brand")
    public void leave(@PathParam("party") String party) {
        if (!partnershipOfferService.leave(new PartyId(party))) {
            throw RequestValidation.notFound();
        }
    }
}
