package com.jitrace.app.web.rest.partner;

import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.governance.AuthorisationService;
import com.jitrace.app.governance.PartnerInvitationService;
import com.jitrace.app.governance.PartnerVisibilityService;
import com.jitrace.app.governance.territory.TerritoryInput;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.credential.SecretText;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.web.rest.ListChangeResponse;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RequestWithAlternatives;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.rest.SubmissionAccepted;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import com.jitrace.chain.entry.MalformedStatementException;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.validation.constraints.Max;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Partners of the signed-in brand and their authorisations. */
@Path("partners")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class PartnersResource {
    public record PartnerAnswer(
            @Schema(description = "Its id on the chain, for this brand")
            String party,

            String name,

            @Schema(description = "The brand's own number for it")
            Optional<String> number) {}

    @Schema(description = "name and login for a new organisation, or organisation for one that is here")
    public record PartnerInvitation(
            Optional<String> name,

            @Schema(description = "The sign-in name of its first account")
            Optional<String> login,

            @Schema(description = "true for a supplier, else it is a distributor")
            Optional<Boolean> supplier,

            @Schema(description = "The reference of an existing organisation")
            Optional<String> organisation)
            implements RequestWithAlternatives {
        @Override
        public Set<String> unused(Set<String> sent) {
            return sent.contains("organisation") ? Set.of("name", "login", "supplier") : Set.of();
        }
    }

    public record PartnerInvited(
            @Schema(description = "For a new organisation: opens its first account; it cannot be shown again")
            Optional<SecretText> token) {}

    public record PartnerAddressees(
            @Schema(description = "All the other partners that it shall see")
            List<String> parties) {}

    public record AuthorisationRequest(
            List<String> acts,
            List<String> products,
            List<String> regions,

            @Max(value = AuthorisationScope.TIME_MAX, message = "at most {value}")
            long from,

            @Max(value = AuthorisationScope.TIME_MAX, message = "at most {value}")
            long until,

            @Schema(description = "Narrows the regions to cities or counties in them, by name or code")
            Optional<List<String>> territory)
            implements AuthorisationScope {}

    @Inject
    private PartnerLookup partnerLookup;

    @Inject
    private AuthorisationService authorisationService;

    @Inject
    private PartnerInvitationService partnerInvitationService;

    @Inject
    private PartnerVisibilityService partnerVisibilityService;

    @Inject
    private CurrentUser user;

    @GET
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    @Operation(operationId = "listPartners", summary = "List the brand's partners")
    public List<PartnerAnswer> all() {
        return partnerLookup.all(user.required().organisation()).stream()
                .map(partner -> new PartnerAnswer(
                        partner.party().value(),
                        partner.name(),
                        Optional.of(partner.details().number()).filter(number -> !number.isEmpty())))
                .toList();
    }

    @POST
    @Path("invitations")
    @Consumes("application/json")
    @Allowed(Role.BRAND_ADMIN)
    @RequiredApiScope(ApiKeyScope.PARTNERS)
    @Operation(
            operationId = "invitePartner",
            summary = "Invite a partner",
            description = "The operators are asked to admit it.")
    @APIResponseSchema(value = PartnerInvited.class, responseCode = "201")
    public Response invite(PartnerInvitation request) {
        PartnerInvitationService.Outcome outcome = request.organisation()
                .map(partnerInvitationService::inviteKnown)
                .orElseGet(() -> inviteNew(request));
        if (outcome instanceof PartnerInvitationService.NotInvited not) {
            return RestResponses.refused(
                    "NOT_INVITED", "Nothing was done", List.of(RestResponses.Fault.of("partner", not.code())));
        }
        Optional<SecretText> token = outcome instanceof PartnerInvitationService.Invited invited
                ? Optional.of(new SecretText(invited.token()))
                : Optional.empty();
        return Response.status(Response.Status.CREATED)
                .entity(new PartnerInvited(token))
                .build();
    }

    private PartnerInvitationService.Outcome inviteNew(PartnerInvitation request) {
        return partnerInvitationService.inviteNew(
                RequestValidation.text(request.name(), "name"),
                RequestValidation.text(request.login(), "login"),
                request.supplier().orElse(false)
                        ? PartnerInvitationService.Trade.SUPPLIER
                        : PartnerInvitationService.Trade.DISTRIBUTOR);
    }

    @POST
    @Path("{party}/addressees")
    @Consumes("application/json")
    @Allowed(Role.BRAND_ADMIN)
    @RequiredApiScope(ApiKeyScope.PARTNERS)
    @Operation(operationId = "setPartnerAddressees", summary = "Set whom a partner sees as addressees")
    public void show(@PathParam("party") String party, PartnerAddressees request) {
        if (!partnerVisibilityService.show(new PartyId(party), Set.copyOf(request.parties()))) {
            throw RequestValidation.notFound();
        }
    }

    @GET
    @Path("authorisations")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    @Operation(operationId = "listAuthorisations", summary = "List the partners' authorisations")
    public List<AuthorisationResponse> authorisations() {
        return authorisationService.all().stream()
                .map(one -> AuthorisationResponse.of(one, Optional.empty()))
                .toList();
    }

    @POST
    @Path("{party}/authorisations")
    @Consumes("application/json")
    @Allowed(Role.BRAND_ADMIN)
    @RequiredApiScope(ApiKeyScope.PARTNERS)
    @Operation(operationId = "authorisePartner", summary = "Authorise a partner", description = """
            `regions` takes ISO 3166 codes, and `territory` narrows them to cities or counties.\
            """)
    @APIResponseSchema(value = SubmissionAccepted.class, responseCode = "202")
    public Response authorise(@PathParam("party") String party, AuthorisationRequest request) {
        if (!partnerLookup.isPartner(user.required().organisation(), new PartyId(party))) {
            throw RequestValidation.notFound();
        }
        if (request.regions().stream().anyMatch(AdministrativeDivisions::known)) {
            throw RequestValidation.refuse(
                    "SCOPE_FORM", "\"regions\" takes ISO 3166 codes. Name cities and counties in \"territory\".");
        }
        TerritoryInput territory = TerritoryInput.read(
                "territory", String.join(";", request.territory().orElse(List.of())));
        if (!territory.faults().isEmpty()) {
            return ListChangeResponse.refused(territory.faults());
        } else if (!territory.liesIn(request.regions())) {
            throw RequestValidation.refuse(
                    "SCOPE_FORM", "Each place of \"territory\" must lie in one of the \"regions\".");
        }
        AuthorisationService.Scope scope = new AuthorisationService.Scope(
                request.knownActs(),
                Set.copyOf(request.products()),
                territory.isBlank() ? Set.copyOf(request.regions()) : territory.areas(),
                request.from(),
                request.until());
        try {
            return RestResponses.waiting(authorisationService.authorise(new PartyId(party), scope));
        } catch (MalformedStatementException e) {
            throw RequestValidation.refuse(
                    "SCOPE_FORM",
                    "Name at least one act, product and region, or only * for all products or regions. \"until\" must not be before \"from\". The fault: "
                            + e.getMessage() + ".");
        }
    }

    @DELETE
    @Path("authorisations/{id}")
    @Allowed(Role.BRAND_ADMIN)
    @RequiredApiScope(ApiKeyScope.PARTNERS)
    @Operation(operationId = "revokeAuthorisation", summary = "Revoke an authorisation")
    @APIResponseSchema(value = SubmissionAccepted.class, responseCode = "202")
    public Response revoke(@PathParam("id") String id) {
        boolean known =
                authorisationService.all().stream().anyMatch(auth -> auth.id().equals(id));
        if (!known) {
            throw RequestValidation.notFound();
        }
        return RestResponses.waiting(authorisationService.revoke(id));
    }
}
