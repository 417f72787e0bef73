package com.jitrace.app.web.rest.customer;

import com.jitrace.app.governance.customer.CustomerAccountService;
import com.jitrace.app.governance.customer.LicenceRequestService;
import com.jitrace.app.governance.customer.MonthlyUsage;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The signed-in brand's licences and usage. */
@Path("licence")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class LicenceResource {
    public record UsageAnswer(
            String month,
            long codesGranted,
            long codesIssued,
            long records,
            long checks,
            @Schema(description = "At the time of asking") long storedBytes) {}

    @Inject
    private CustomerAccountService customerAccountService;

    @Inject
    private LicenceRequestService licenceRequestService;

    @GET
    @Operation(operationId = "readLicence", summary = "Read the licences' remaining codes and expiry")
    public BrandLicenceStatusResponse read() {
        return BrandLicenceStatusResponse.of(customerAccountService.own());
    }

    @POST
    @Consumes("application/json")
    @Path("requests")
    @Operation(operationId = "requestLicence", summary = "Ask for a further licence")
    @Allowed(Role.BRAND_ADMIN)
    public BrandLicenceStatusResponse request(PlanChoice choice) {
        CustomerRequestChecks.require(
                licenceRequestService.request(choice.plan().orElse("")));
        return read();
    }

    @GET
    @Path("usage/{month}")
    @Operation(operationId = "readUsage", summary = "Read the usage of a month")
    public UsageAnswer usage(@PathParam("month") String month) {
        MonthlyUsage usage = customerAccountService.ownUsage(CustomerRequestChecks.month(month));
        return new UsageAnswer(
                usage.month(),
                usage.codesGranted(),
                usage.codesIssued(),
                usage.records(),
                usage.checks(),
                usage.storedBytes());
    }
}
