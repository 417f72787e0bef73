package com.jitrace.app.web.rest.part;

import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.part.PartLabelPrinter;
import com.jitrace.app.supply.part.SupplierCodeOrderService;
import com.jitrace.app.supply.part.SupplierPartNumberService;
import com.jitrace.app.supply.part.TracingMode;
import com.jitrace.app.supply.registration.PartSheetColumns;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.rest.AcceptsFieldsOf;
import com.jitrace.app.web.rest.FileDownloads;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.ResponseLanguage;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** The part numbers that the signed-in supplier may make, by manufacturer, and the codes that it draws for them. */
@Path("supplies")
@Produces("application/json")
@RequestScoped
@Allowed(Role.SUPPLIER)
public class SupplierPartNumbersResource {
    public record SupplyOffer(
            @Schema(description = "The supplier's own party for this manufacturer")
            String party,

            @Schema(description = "The manufacturer's name") String manufacturer,

            @Schema(description = "The manufacturer's party, for shipments")
            String addressee,

            String product,
            String name,
            String gtin,
            TracingMode tracing,
            @Schema(description = "Of the specification") int version,
            PartSpecification specification,

            @Schema(description = "The most codes that may be drawn in total")
            long granted,

            long drawn,

            @Schema(description = "Whether the supplier may register parts now")
            boolean authorised,

            @Schema(description = "The GTINs of the goods that it may ship as this part under their maker's codes")
            List<String> sources) {
        static SupplyOffer of(SupplierPartNumberService.Offer offer) {
            SupplierPartNumberService.Part part = offer.part();
            return new SupplyOffer(
                    offer.party().value(),
                    offer.manufacturer(),
                    offer.addressee().value(),
                    part.product().value(),
                    part.name(),
                    part.gtin(),
                    part.tracing(),
                    part.version(),
                    PartSpecification.of(part.specification()),
                    offer.granted(),
                    offer.drawn(),
                    offer.authorised(),
                    offer.sources());
        }
    }

    public record CodeDraw(
            String party,
            @Schema(description = "The batch") String ref,
            String product,
            String name,
            int count,

            @Schema(
                    enumeration = {"WAITING", "THERE", "GIVEN_UP"},
                    description = "The codes can be downloaded once it is THERE")
            String state,

            @Schema(description = "How often the list was downloaded")
            int fetched) {
        static CodeDraw of(SupplierPartNumberService.Drawn draw) {
            String state = draw.there() ? "THERE" : draw.givenUp() ? "GIVEN_UP" : "WAITING";
            return new CodeDraw(
                    draw.party().value(),
                    draw.ref().value(),
                    draw.product().value(),
                    draw.name(),
                    draw.count(),
                    state,
                    draw.fetched());
        }
    }

    @AcceptsFieldsOf(CodeDraw.class)
    public record CodeDrawRequest(
            @Schema(description = "The supplier's own party, from /supplies")
            String party,

            String product,
            int count) {}

    public record CodeDrawAnswer(
            @Schema(description = "The new batch") String ref) {}

    @Inject
    private SupplierPartNumberService supplierPartNumberService;

    @Inject
    private SupplierCodeOrderService supplierCodeOrderService;

    @Inject
    private PartLabelPrinter printer;

    @GET
    @Operation(operationId = "listSupplies", summary = "List what a supplier may make")
    public List<SupplyOffer> offers() {
        return supplierPartNumberService.offers().stream().map(SupplyOffer::of).toList();
    }

    @GET
    @Path("draws")
    @Operation(operationId = "listCodeDraws", summary = "List the codes that a supplier drew")
    public List<CodeDraw> drawn() {
        return supplierPartNumberService.drawn().stream().map(CodeDraw::of).toList();
    }

    @POST
    @Path("draws")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.CODES)
    @Operation(
            operationId = "drawCodes",
            summary = "Draw codes",
            description = "They can be downloaded once the state of the draw is THERE.")
    @APIResponseSchema(value = CodeDrawAnswer.class, responseCode = "202")
    public Response draw(CodeDrawRequest request) {
        return switch (supplierCodeOrderService.draw(
                new PartyId(request.party()), new ProductId(request.product()), request.count())) {
            case SupplierCodeOrderService.Drawn drawn ->
                Response.accepted(new CodeDrawAnswer(drawn.ref().value()))
                        .location(URI.create("/api/v1/supplies/draws"))
                        .build();
            case SupplierCodeOrderService.NotDrawn not
            when not.code().equals("part.unknown") -> throw RequestValidation.notFound();
            case SupplierCodeOrderService.NotDrawn not ->
                RestResponses.refused(
                        "NOT_DRAWN",
                        "No codes were drawn",
                        List.of(RestResponses.Fault.of("", not.code(), not.argument())));
        };
    }

    @GET
    @Path("{party}/templates/{product}")
    @Produces({"text/csv", "application/json"})
    @Operation(operationId = "getPartTemplate", summary = "Get an empty file for the records of a part number")
    @APIResponse(
            responseCode = "200",
            description = "It has a column for each characteristic",
            content = @Content(mediaType = "text/csv"))
    public Response template(
            @PathParam("party") String party,
            @PathParam("product") String product,
            @BeanParam ResponseLanguage language) {
        return supplierPartNumberService.offers().stream()
                .filter(offer -> offer.party().value().equals(party)
                        && offer.part().product().value().equals(product))
                .findFirst()
                .map(offer -> FileDownloads.of(
                        "parts.csv",
                        "text/csv; charset=utf-8",
                        PartSheetColumns.template(offer.part().specification(), true, Texts.in(language.chosen()))))
                .orElseThrow(RequestValidation::notFound);
    }

    @POST
    @Path("draws/{ref}/labels")
    @Produces({"application/pdf", "application/json"})
    @RequiredApiScope(ApiKeyScope.CODES)
    @Operation(
            operationId = "downloadDrawnLabels",
            summary = "Download labels for the codes of a draw",
            description = "Up to 2,400 on A4 sheets of 24.")
    @APIResponse(responseCode = "200", description = "The labels", content = @Content(mediaType = "application/pdf"))
    public Response labels(
            @PathParam("ref") String ref,
            @QueryParam("first") @DefaultValue("0") @Parameter(description = "The first item, from 0") String first) {
        return printer.printDrawn(new BatchRef(ref), PageParameters.number("first", first, 0))
                .map(pdf -> FileDownloads.of(ref + ".pdf", "application/pdf", pdf))
                .orElseThrow(RequestValidation::notFound);
    }

    @POST
    @Path("draws/{ref}/lists")
    @Produces({"text/csv", "application/json"})
    @RequiredApiScope(ApiKeyScope.CODES)
    @Operation(operationId = "downloadDrawnCodes", summary = "Download the codes of a draw as CSV", description = """
            The manufacturer sees every download, and there can be five.

            The list is never stored, so repeating the request with its `Idempotency-Key` counts as another \
            download.\
            """)
    @APIResponse(
            responseCode = "200",
            description = "The columns item, gtin, code and link",
            content = @Content(mediaType = "text/csv"))
    public Response list(@PathParam("ref") String ref) {
        return switch (supplierCodeOrderService.fetch(new BatchRef(ref))) {
            case SupplierCodeOrderService.Fetched fetched ->
                Response.ok(fetched.csv(), "text/csv; charset=utf-8")
                        .header("Content-Disposition", "attachment; filename=\"" + fetched.ref() + ".csv\"")
                        .header("Cache-Control", "no-store")
                        .build();
            case SupplierCodeOrderService.NotFetched not ->
                RestResponses.refused(
                        "NOT_FETCHED", "No codes were given out", List.of(RestResponses.Fault.of(ref, not.code())));
            case SupplierCodeOrderService.Unknown unknown -> throw RequestValidation.notFound();
        };
    }
}
