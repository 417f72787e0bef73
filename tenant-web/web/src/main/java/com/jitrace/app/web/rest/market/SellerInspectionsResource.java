package com.jitrace.app.web.rest.market;

import com.jitrace.app.channel.inspection.InspectedItem;
import com.jitrace.app.channel.inspection.SellerInspection;
import com.jitrace.app.channel.inspection.SellerInspectionService;
import com.jitrace.app.goods.recording.PlaceInput;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.rest.PlaceFields;
import com.jitrace.app.web.rest.ResponseLanguage;
import com.jitrace.app.web.rest.RestResponses;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Test purchases and shop visits by people of the signed-in brand. */
@Path("visits")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.SALESPERSON})
public class SellerInspectionsResource {
    public record ShelfScan(String code, Optional<String> region, Optional<String> city) implements PlaceFields {}

    public record ShelfAnswer(
            @Schema(description = "FITS, or the gravest thing that is known, such as OUTSIDE, LOST or NOT_ISSUED")
            String sign,

            boolean suspect,
            @Schema(description = "The sign in words") String label,
            @Schema(description = "Its name, or empty") String product,

            @Schema(description = "To whom it was shipped, in words; or empty")
            String shipment) {}

    public record VisitRequest(
            @Schema(description = "Up to 120 characters") String seller,
            @Schema(description = "Up to 200") List<String> codes,

            @Schema(description = "Whether it is a test purchase")
            Optional<Boolean> bought,

            Optional<String> region,
            Optional<String> city,

            @Schema(description = "A note of up to 2000 characters")
            Optional<String> words)
            implements PlaceFields {}

    public record VisitAnswer(
            @Schema(description = "The number of its case") long alert) {}

    @Inject
    private SellerInspectionService sellerInspectionService;

    @POST
    @Path("scans")
    @Consumes("application/json")
    @Operation(
            operationId = "lookUpShelfItem",
            summary = "Look up a code that a seller offers",
            description = "It stores nothing and counts no check.")
    public ShelfAnswer lookUp(ShelfScan scan, @BeanParam ResponseLanguage language) {
        Texts text = Texts.in(language.chosen());
        InspectedItem item = sellerInspectionService.lookUp(
                scan.code(),
                scan.where().map(PlaceInput::region).orElse(""),
                scan.where().map(PlaceInput::city).orElse(""));
        return new ShelfAnswer(
                item.sign().name(),
                item.isSuspect(),
                text.say("visit.sign." + item.sign()),
                item.product(),
                item.shipment(text));
    }

    @POST
    @Consumes("application/json")
    @Operation(operationId = "recordVisit", summary = "Open a case for a test purchase or shop visit")
    @RequestBody(content = @Content(example = """
            {"seller": "Corner shop", "codes": ["7F3KQXSJM1BPHGQSPCDN"], "bought": true}
            """))
    @APIResponseSchema(value = VisitAnswer.class, responseCode = "201")
    public Response record(VisitRequest request) {
        Optional<PlaceInput> where = request.where();
        return switch (sellerInspectionService.record(new SellerInspection(
                request.bought().orElse(false),
                request.seller(),
                where.map(PlaceInput::region).orElse(""),
                where.map(PlaceInput::city).orElse(""),
                request.codes(),
                request.words().orElse("")))) {
            case SellerInspectionService.Opened opened ->
                Response.status(Response.Status.CREATED)
                        .entity(new VisitAnswer(opened.alert()))
                        .build();
            case SellerInspectionService.NotOpened not ->
                RestResponses.refused("VISIT", "Nothing was stored", List.of(RestResponses.Fault.of("", not.key())));
        };
    }
}
