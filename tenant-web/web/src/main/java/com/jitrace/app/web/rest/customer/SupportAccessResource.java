package com.jitrace.app.web.rest.customer;

import com.jitrace.app.governance.support.SupportGrantService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SupportGrant;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The signed-in brand's permission for the operators to read its data. */
@Path("support-access")
@Produces("application/json")
@RequestScoped
@Allowed(Role.BRAND_ADMIN)
public class SupportAccessResource {
    public record SupportRequest(int hours) {}

    @Schema(description = "Empty while no access is granted")
    public record SupportAnswer(Optional<Long> until, Optional<String> grantedBy) {}

    @Inject
    private SupportGrantService supportGrantService;

    @GET
    @Operation(operationId = "readSupportAccess", summary = "Read whether operators have access")
    public SupportAnswer read() {
        Optional<SupportGrant> grant = supportGrantService.inForce();
        return new SupportAnswer(grant.map(SupportGrant::until), grant.map(SupportGrant::grantedBy));
    }

    @POST
    @Consumes("application/json")
    @Operation(operationId = "grantSupportAccess", summary = "Let operators read for some hours", description = """
            Operators then send the brand's id in the header `X-JiTrace-Support`. Without a grant they get 403 \
            `NO_SUPPORT_ACCESS`, and for a change 403 `SUPPORT_READS_ONLY`.\
            """)
    public SupportAnswer grant(SupportRequest request) {
        CustomerRequestChecks.require(supportGrantService.grant(request.hours()));
        return read();
    }

    @DELETE
    @Operation(operationId = "endSupportAccess", summary = "End support access")
    public void end() {
        supportGrantService.end();
    }
}
