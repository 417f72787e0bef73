package com.jitrace.app.web.rest.partner;

import com.jitrace.app.governance.tier.PartnerSignUpLinkService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.credential.SecretText;
import com.jitrace.app.web.rest.ListChangeResponse;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** The links for partners' first accounts. */
@Path("tiers/{party}/links")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.DISTRIBUTOR})
public class PartnerSignUpLinksResource {

    public record PartnerLink(
            @Schema(description = "Opens its first account; earlier links end")
            SecretText token) {}

    @Inject
    private PartnerSignUpLinkService partnerSignUpLinkService;

    @POST
    @RequiredApiScope(ApiKeyScope.PARTNERS)
    @Operation(
            operationId = "renewPartnerLink",
            summary = "Make a new link for a partner's first account",
            description = "A listed partner gets its organisation with the first one.")
    @APIResponseSchema(value = PartnerLink.class, responseCode = "200")
    public Response link(@PathParam("party") String party) {
        return switch (partnerSignUpLinkService.renew(new PartyId(party))) {
            case PartnerSignUpLinkService.Linked linked ->
                Response.ok(new PartnerLink(new SecretText(linked.token()))).build();
            case PartnerSignUpLinkService.NotLinked not -> ListChangeResponse.refused(List.of(not.fault()));
            case PartnerSignUpLinkService.NoLink none -> throw RequestValidation.notFound();
        };
    }
}
