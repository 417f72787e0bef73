package com.jitrace.app.web.rest.partner;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.part.DelegationService;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.validation.constraints.Max;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Authorisations that the signed-in supplier has from manufacturers, and those that it delegated to sub-suppliers. */
@Path("delegations")
@Produces("application/json")
@RequestScoped
@Allowed(Role.SUPPLIER)
public class DelegationsResource {
    public record DelegationRequest(
            List<String> acts,

            @Schema(description = "The id of an own authorisation that has the act authorise")
            String authorisation,

            @Schema(description = "The sub-supplier's party")
            String to,

            List<String> products,
            List<String> regions,

            @Max(value = AuthorisationScope.TIME_MAX, message = "at most {value}")
            long from,

            @Max(value = AuthorisationScope.TIME_MAX, message = "at most {value}")
            long until)
            implements AuthorisationScope {}

    public record DelegationAnswer(
            List<Long> submissions,

            @Schema(description = "The id of the new authorisation")
            String authorisation) {}

    @Inject
    private DelegationService delegationService;

    @GET
    @Operation(
            operationId = "listDelegations",
            summary = "List what a supplier may pass on",
            description = "Its own authorisations, and those that it has passed on.")
    public List<AuthorisationResponse> all() {
        return delegationService.all().stream()
                .map(one ->
                        AuthorisationResponse.of(one, Optional.of(one.byParty().value())))
                .toList();
    }

    @POST
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.PARTNERS)
    @Operation(
            operationId = "delegateAuthorisation",
            summary = "Pass an authorisation on",
            description = "Products and regions must be within those of the authorisation.")
    @APIResponseSchema(value = DelegationAnswer.class, responseCode = "202")
    public Response delegate(DelegationRequest request) {
        DelegationService.Scope scope = new DelegationService.Scope(
                request.knownActs(),
                scope(request.products(), "products", "\\*|[0-9a-f]{32}"),
                scope(request.regions(), "regions", "\\*|[A-Z]{2}(-[A-Z0-9]{1,3})?"),
                request.from(),
                request.until());
        return switch (delegationService.delegate(request.authorisation(), new PartyId(request.to()), scope)) {
            case DelegationService.Delegated(long submission, String authorisation) ->
                RestResponses.accepted(new DelegationAnswer(List.of(submission), authorisation), submission);
            case DelegationService.NotDelegated(String code) -> {
                if (code.equals("part.unknown")) {
                    throw RequestValidation.notFound();
                }
                yield RestResponses.refused(
                        "NOT_DELEGATED", "Nothing was passed on", List.of(RestResponses.Fault.of("", code)));
            }
        };
    }

    private static Set<String> scope(List<String> sent, String field, String form) {
        Set<String> values = Set.copyOf(sent);
        boolean readable = !values.isEmpty()
                && values.stream().allMatch(value -> value.matches(form))
                && (values.size() == 1 || !values.contains("*"));
        if (!readable) {
            throw RequestValidation.refuse(
                    "SCOPE_FORM", "The field \"" + field + "\" has a form that no authorisation can have.");
        }
        return values;
    }
}
