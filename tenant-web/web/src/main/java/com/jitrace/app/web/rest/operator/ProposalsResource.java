package com.jitrace.app.web.rest.operator;

import com.jitrace.app.governance.ProposalService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RequestWithAlternatives;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.rest.SentRequestFields;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Proposals that several operators must sign. */
@Path("proposals")
@Produces("application/json")
@RequestScoped
@Allowed(Role.OPERATOR)
public class ProposalsResource {
    @Schema(description = "Empty to sign with the key that the server keeps for this account")
    public record ProposalSignatures(
            @Schema(description = "Who signed offline, like op1")
            Optional<String> operator,

            @Schema(description = "The signatures that were made offline")
            Optional<List<String>> signatures)
            implements RequestWithAlternatives {
        @Override
        public Set<String> unused(Set<String> sent) {
            return sent.contains("signatures") ? Set.of() : Set.of("operator");
        }
    }

    @Inject
    private ProposalService proposalService;

    @Inject
    private HttpServletRequest http;

    @GET
    @Operation(operationId = "listProposals", summary = "List proposals")
    @APIResponseSchema(value = ProposalResponse[].class, responseCode = "200")
    public Response all(@BeanParam PageParameters slice) {
        return slice.list(ProposalService.ROWS_MAX, proposalService::list, ProposalResponse::of);
    }

    @GET
    @Path("{id}")
    @Operation(operationId = "getProposal", summary = "Get a proposal with the text to be signed")
    public ProposalResponse one(@PathParam("id") String id) {
        return ProposalResponse.withText(
                proposalService.find(id).orElseThrow(RequestValidation::notFound),
                proposalService.toSign(id).orElseThrow(RequestValidation::notFound));
    }

    @POST
    @Path("{id}/approvals")
    @Consumes("application/json")
    @Operation(operationId = "signProposal", summary = "Sign a proposal")
    @APIResponseSchema(value = ProposalResponse.class, responseCode = "202")
    public Response approve(@PathParam("id") String id, ProposalSignatures request) {
        // a client whose offline signatures came out as null did not ask for the server's key
        if (request.signatures().isEmpty()
                && !SentRequestFields.of(http).nulls().contains("signatures")) {
            return answer(proposalService.approve(id));
        }
        return answer(proposalService.approveOffline(
                id,
                RequestValidation.text(request.operator(), "operator"),
                String.join("\n", RequestValidation.texts(request.signatures(), "signatures"))));
    }

    @POST
    @Path("{id}/declines")
    @Operation(operationId = "declineProposal", summary = "Decline a proposal")
    @APIResponseSchema(value = ProposalResponse.class, responseCode = "202")
    public Response decline(@PathParam("id") String id) {
        return answer(proposalService.decline(id));
    }

    /** 202 with the state of the proposal, and with its submission once it is sent. */
    public static Response answer(ProposalService.Outcome outcome) {
        if (outcome instanceof ProposalService.NotTaken not) {
            if (not.code().endsWith(".unknown")) {
                throw RequestValidation.notFound();
            }
            return RestResponses.refused(
                    "NOT_TAKEN", "Nothing changed", List.of(RestResponses.Fault.of("proposal", not.code())));
        }
        ProposalService.Stands stands = (ProposalService.Stands) outcome;
        return Response.accepted(ProposalResponse.of(stands))
                .location(URI.create("/api/v1/proposals/" + stands.proposal().id()))
                .build();
    }
}
