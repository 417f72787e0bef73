package com.jitrace.app.web.rest.insight;

import com.jitrace.app.insight.search.SearchMatch;
import com.jitrace.app.insight.search.SearchQueries;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** The search of the console's header. */
@Path("search")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.CLERK, Role.AUDITOR, Role.OPERATOR})
public class SearchResource {
    public record SearchHit(
            @Schema(description = "NEAR is an item whose code differs from the text by one typing error")
            SearchMatch.Kind kind,

            String id,
            String title,

            @Schema(description = "Helps to tell it from others, or empty")
            String detail,

            @Schema(description = "Whether the text names this and nothing else")
            boolean exact) {}

    @Inject
    private SearchQueries searchQueries;

    @GET
    @Operation(
            operationId = "search",
            summary = "Search by one text",
            description =
                    "Finds items, units, batches, lots, heats, products, partners and reports, up to five of a kind. Each word must occur, in any order. A part of a code finds its batch, never a whole code.")
    public List<SearchHit> find(
            @Parameter(description = "At least two characters") @QueryParam("q") @DefaultValue("") String text) {
        return searchQueries.find(text).stream()
                .map(hit -> new SearchHit(hit.kind(), hit.id(), hit.title(), hit.detail(), hit.exact()))
                .toList();
    }
}
