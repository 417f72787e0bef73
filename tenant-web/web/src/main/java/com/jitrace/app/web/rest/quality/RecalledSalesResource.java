package com.jitrace.app.web.rest.quality;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.supply.recall.RecalledSale;
import com.jitrace.app.supply.recall.RecalledSaleService;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import java.util.List;
import java.util.stream.Stream;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The sold items that their seller has to chase. */
@Path("recalled-sales")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.DISTRIBUTOR})
public class RecalledSalesResource {
    public record RecalledSaleAnswer(
            long recall,
            @Schema(description = "Its name") String product,
            String batch,
            int first,
            int last,

            @Schema(description = "The caller's party, or that of the partner for which a brand recorded the sale")
            String seller,

            @Schema(description = "Like 2026-12-24") String day,
            String region,
            String city) {}

    @Inject
    private RecalledSaleService sales;

    @Inject
    private CurrentUser user;

    @GET
    @Operation(
            operationId = "listRecalledSales",
            summary = "List the recalled items whose sale you recorded",
            description =
                    "Up to 5,000 sales for each brand. A brand also gets those that its partners reported after the recall.")
    public List<RecalledSaleAnswer> all() {
        SignedInUser who = user.required();
        return Stream.concat(
                        who.has(Role.BRAND_ADMIN) ? sales.asBrand().stream() : Stream.empty(),
                        who.has(Role.DISTRIBUTOR) ? sales.asPartner().stream() : Stream.empty())
                .map(RecalledSalesResource::answer)
                .toList();
    }

    private static RecalledSaleAnswer answer(RecalledSale sale) {
        return new RecalledSaleAnswer(
                sale.recall(),
                sale.product(),
                sale.ref().value(),
                sale.first(),
                sale.last(),
                sale.seller().value(),
                sale.day().toString(),
                sale.region(),
                sale.city());
    }
}
