package com.jitrace.app.web.rest.customer;

import com.jitrace.app.goods.catalogue.BrandPresentationService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.table.FieldFault;
import com.jitrace.app.web.rest.AcceptsFieldsOf;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The logo on the pages of the signed-in brand's items. */
@Path("logo")
@Produces("application/json")
@RequestScoped
@Allowed(Role.BRAND_ADMIN)
public class LogoResource {
    @AcceptsFieldsOf(LogoFields.class)
    public record LogoFields(
            @Schema(description = "The SHA-256 of an uploaded picture; without it, no logo")
            Optional<String> picture) {}

    @Inject
    private BrandPresentationService brandPresentationService;

    @GET
    @Operation(operationId = "readLogo", summary = "Read which picture is the logo")
    public LogoFields read() {
        return new LogoFields(
                Optional.of(brandPresentationService.look().logo()).filter(hash -> !hash.isEmpty()));
    }

    @POST
    @Consumes("application/json")
    @Operation(operationId = "chooseLogo", summary = "Choose or remove the logo")
    public LogoFields choose(LogoFields logo) {
        if (!brandPresentationService.keepLogo(logo.picture().orElse(""))) {
            CustomerRequestChecks.require(List.of(FieldFault.of("picture", "product.unknown-picture")));
        }
        return read();
    }
}
