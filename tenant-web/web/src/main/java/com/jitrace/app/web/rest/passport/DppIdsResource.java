package com.jitrace.app.web.rest.passport;

import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.passport.format.DppJson;
import com.jitrace.app.passport.reading.PublicPassportService;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.jspecify.annotations.Nullable;

/** The ids of several products' passports, without sign-in. */
@Path("dppsByProductIds")
@Produces("application/json")
@RequestScoped
public class DppIdsResource {
    private static final int PRODUCTS_MAX = 100;

    public record ProductIdQuery(List<String> productIds) {}

    public record DppIdPage(
            @Schema(description = "Products without a passport are left out")
            List<String> dppIds,

            Optional<String> nextCursor) {}

    @Inject
    private DppPassportReader dppPassportReader;

    @POST
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.READ)
    @Operation(operationId = "readDPPIdsByProductIds", summary = "Find the passports of products")
    public DppIdPage find(
            ProductIdQuery query,
            @QueryParam("limit") @Parameter(description = "How many products one page looks up, at most 100") @Nullable
                    String limit,
            @QueryParam("cursor") @Parameter(description = "The nextCursor of the page before") @Nullable
                    String cursor) {
        List<String> all = query.productIds();
        if (all.isEmpty()) {
            throw RequestValidation.wrongForm("productIds", "a list with at least one identifier");
        }
        int from = cursor == null ? 0 : Math.min(all.size(), PageParameters.number("cursor", cursor, 0));
        int to = Math.min(all.size(), from + PageParameters.rows(limit, PRODUCTS_MAX));
        return new DppIdPage(
                all.subList(from, to).stream()
                        .flatMap(id -> dppPassportReader.find(id, PublicPassportService.NEWEST, "").stream())
                        .map(DppJson::id)
                        .toList(),
                to < all.size() ? Optional.of(String.valueOf(to)) : Optional.empty());
    }
}
