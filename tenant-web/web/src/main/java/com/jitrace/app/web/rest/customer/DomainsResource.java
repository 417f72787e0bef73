package com.jitrace.app.web.rest.customer;

import com.jitrace.app.governance.branddomain.BrandDomainService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.web.rest.AcceptsFieldsOf;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The signed-in brand's own domains for its codes. */
@Path("domains")
@Produces("application/json")
@RequestScoped
@Allowed(Role.BRAND_ADMIN)
public class DomainsResource {
    @AcceptsFieldsOf(DomainResponse.class)
    public record DomainRequest(
            @Schema(description = "Like check.example.com") String name) {}

    public record DomainChoice(
            @Schema(description = "Without it, the platform's name")
            Optional<String> name) {}

    @Inject
    private BrandDomainService brandDomainService;

    @GET
    @Operation(operationId = "listDomains", summary = "List the brand's domains")
    public List<DomainResponse> all() {
        return brandDomainService.all().stream().map(DomainResponse::of).toList();
    }

    @POST
    @Consumes("application/json")
    @Operation(operationId = "addDomain", summary = "Add a domain")
    public List<DomainResponse> add(DomainRequest request) {
        CustomerRequestChecks.require(brandDomainService.add(request.name()));
        return all();
    }

    @POST
    @Path("{name}/validations")
    @Operation(operationId = "validateBrandDomain", summary = "Look for a domain's token")
    public List<DomainResponse> validate(@PathParam("name") String name) {
        CustomerRequestChecks.require(brandDomainService.validate(name));
        return all();
    }

    @POST
    @Consumes("application/json")
    @Path("choice")
    @Operation(operationId = "chooseDomain", summary = "Choose the domain on new labels")
    public List<DomainResponse> choose(DomainChoice choice) {
        CustomerRequestChecks.require(brandDomainService.choose(choice.name().orElse("")));
        return all();
    }

    @DELETE
    @Path("{name}")
    @Operation(operationId = "removeDomain", summary = "Remove a domain that no label carries")
    public void remove(@PathParam("name") String name) {
        CustomerRequestChecks.require(brandDomainService.remove(name));
    }
}
