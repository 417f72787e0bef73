package com.jitrace.app.web.rest.operator;

import com.jitrace.app.governance.AdmissionService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.tenancy.Organisation;
import com.jitrace.app.organisation.tenancy.OrganisationDirectory;
import com.jitrace.app.web.rest.RequestValidation;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Operators' proposals for licences and partners; they take effect when enough operators have signed. */
@Path("organisations")
@Produces("application/json")
@RequestScoped
@Allowed(Role.OPERATOR)
public class LicenceAndPartnerProposalsResource {
    /** The largest whole number that a signed entry can hold. */
    static final long NUMBER_MAX = 9_007_199_254_740_991L;

    public record OrganisationAnswer(
            String id,
            Organisation.Kind kind,
            String name,

            @Schema(description = "A brand's validated domain; else empty")
            String domain) {}

    public record LicenceRequest(
            @Schema(description = "How many codes the brand may issue")
            @Min(value = 1, message = "at least {value}")
            @Max(value = NUMBER_MAX, message = "at most {value}")
            long codes,

            @Schema(description = "The licence's end, in milliseconds since 1970")
            @Max(value = NUMBER_MAX, message = "at most {value}")
            long until) {}

    public record PartnerAdmission(
            @Schema(description = "The id of an organisation")
            String partner) {}

    @Inject
    private OrganisationDirectory organisationDirectory;

    @Inject
    private AdmissionService admissionService;

    @GET
    @Operation(operationId = "listOrganisations", summary = "List organisations")
    public List<OrganisationAnswer> all() {
        return organisationDirectory.all().stream()
                .map(one -> new OrganisationAnswer(one.id().value(), one.kind(), one.name(), one.domain()))
                .toList();
    }

    @POST
    @Path("{id}/licences")
    @Consumes("application/json")
    @Operation(operationId = "proposeLicence", summary = "Propose another licence for a brand")
    @APIResponseSchema(value = ProposalResponse.class, responseCode = "202")
    public Response grant(@PathParam("id") String id, LicenceRequest request) {
        Organisation brand = known(id, Organisation.Kind.BRAND);
        return ProposalsResource.answer(admissionService.grantLicence(
                brand.id(), new AdmissionService.Grant(request.codes(), request.until())));
    }

    @POST
    @Path("{id}/partners")
    @Consumes("application/json")
    @Operation(operationId = "proposePartner", summary = "Propose to admit a partner for a brand")
    @APIResponseSchema(value = ProposalResponse.class, responseCode = "202")
    public Response admit(@PathParam("id") String id, PartnerAdmission request) {
        Organisation brand = known(id, Organisation.Kind.BRAND);
        Organisation partner = known(request.partner(), Organisation.Kind.PARTNER, Organisation.Kind.BRAND);
        return admissionService
                .admitPartner(brand.id(), partner.id())
                .map(ProposalsResource::answer)
                .orElseThrow(
                        () -> RequestValidation.refuse("ADMITTED", "This partner is admitted for the brand already."));
    }

    private Organisation known(String id, Organisation.Kind... kinds) {
        return organisationDirectory
                .find(RequestValidation.organisation(id))
                .filter(organisation -> List.of(kinds).contains(organisation.kind()))
                .orElseThrow(RequestValidation::notFound);
    }
}
