package com.jitrace.app.web.rest.customer;

import com.jitrace.app.governance.branddomain.OperatorDomainRemovalService;
import com.jitrace.app.governance.customer.CustomerAccount;
import com.jitrace.app.governance.customer.CustomerAccountService;
import com.jitrace.app.governance.customer.CustomerSuspensionService;
import com.jitrace.app.governance.customer.LicencePlanService;
import com.jitrace.app.governance.customer.LicenceRequestDecisionService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.operator.ProposalResponse;
import com.jitrace.app.web.rest.operator.ProposalsResource;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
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

/** The operators' view of the brands. */
@Path("customers")
@Produces("application/json")
@RequestScoped
@Allowed(Role.OPERATOR)
public class CustomersResource {
    public record OperatorsReason(
            @Schema(description = "The brand reads it") String reason) {}

    @Inject
    private CustomerAccountService customerAccountService;

    @Inject
    private LicenceRequestDecisionService licenceRequestDecisionService;

    @Inject
    private LicencePlanService licencePlanService;

    @Inject
    private CustomerSuspensionService customerSuspensionService;

    @Inject
    private OperatorDomainRemovalService operatorDomainRemovalService;

    @GET
    @Operation(operationId = "listCustomers", summary = "List brands with licences and requests")
    public List<BrandLicenceStatusResponse> all() {
        return customerAccountService.all().stream()
                .map(BrandLicenceStatusResponse::of)
                .toList();
    }

    @POST
    @Consumes("application/json")
    @Path("{id}/plan")
    @Operation(operationId = "assignPlan", summary = "Give a brand a plan, or none")
    public BrandLicenceStatusResponse assign(@PathParam("id") String id, PlanChoice choice) {
        CustomerRequestChecks.require(
                licencePlanService.assign(known(id), choice.plan().orElse("")));
        return BrandLicenceStatusResponse.of(known(id));
    }

    @POST
    @Path("{id}/proposals")
    @Operation(operationId = "proposeRequestedLicence", summary = "Propose the requested or usual licence")
    @APIResponseSchema(value = ProposalResponse.class, responseCode = "202")
    public Response propose(@PathParam("id") String id) {
        return ProposalsResource.answer(licenceRequestDecisionService.propose(known(id)));
    }

    @POST
    @Consumes("application/json")
    @Path("{id}/refusals")
    @Operation(operationId = "declineLicenceRequest", summary = "Decline a brand's request")
    public BrandLicenceStatusResponse decline(@PathParam("id") String id, OperatorsReason why) {
        CustomerRequestChecks.require(licenceRequestDecisionService.decline(known(id), why.reason()));
        return BrandLicenceStatusResponse.of(known(id));
    }

    @POST
    @Consumes("application/json")
    @Path("{id}/suspension")
    @Operation(operationId = "suspendCustomer", summary = "Suspend a brand")
    public BrandLicenceStatusResponse suspend(@PathParam("id") String id, OperatorsReason why) {
        CustomerRequestChecks.require(customerSuspensionService.suspend(known(id), why.reason()));
        return BrandLicenceStatusResponse.of(known(id));
    }

    @DELETE
    @Path("{id}/suspension")
    @Operation(operationId = "resumeCustomer", summary = "End a suspension")
    public void resume(@PathParam("id") String id) {
        customerSuspensionService.resume(known(id));
    }

    @GET
    @Path("{id}/domains")
    @Operation(operationId = "listCustomerDomains", summary = "List a brand's domains")
    public List<DomainResponse> domains(@PathParam("id") String id) {
        return operatorDomainRemovalService.of(known(id)).stream()
                .map(DomainResponse::of)
                .toList();
    }

    @DELETE
    @Path("{id}/domains/{name}")
    @Operation(operationId = "removeCustomerDomain", summary = "Remove a domain, even a printed one")
    public void removeDomain(@PathParam("id") String id, @PathParam("name") String name) {
        if (!operatorDomainRemovalService.remove(known(id), name)) {
            throw RequestValidation.notFound();
        }
    }

    private CustomerAccount known(String id) {
        return customerAccountService.find(id).orElseThrow(RequestValidation::notFound);
    }
}
