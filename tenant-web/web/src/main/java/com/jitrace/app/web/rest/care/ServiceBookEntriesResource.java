package com.jitrace.app.web.rest.care;

import com.jitrace.app.consumer.service.ItemServiceBookEntry;
import com.jitrace.app.consumer.service.PartReplacementService;
import com.jitrace.app.consumer.service.ServiceBookService;
import com.jitrace.app.consumer.service.WorkshopSaleReportingService;
import com.jitrace.app.extension.PackFinding;
import com.jitrace.app.goods.outcome.IndustryPackFindingResponse;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.supply.assembly.PartSwap;
import com.jitrace.app.supply.assembly.PartSwapRecorder;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.rest.PlaceFields;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RestResponses;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** What a brand and its workshops write into service books. */
@Path("service-entries")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
public class ServiceBookEntriesResource {
    public record ServiceEntryRequest(
            String code,
            ItemServiceBookEntry.ServiceKind kind,
            @Schema(description = "Like 2026-12-24") String day,

            @Schema(description = "What was done; anyone with the code can read it")
            String words) {}

    public record ServiceWithdrawal(String code, String id) {}

    public record WorkshopSale(
            String code,

            @Schema(description = "When the customer bought it, like 2026-12-24")
            String day,

            Optional<String> region,
            Optional<String> city)
            implements PlaceFields {}

    public record PartReplacement(
            @Schema(description = "Of the sold item") String code, String oldPart, String newPart) {}

    public record PartReplaced(
            @Schema(description = "What becomes of the item's recall")
            PartSwap.RecallAfterSwap recall,

            Optional<List<IndustryPackFindingResponse>> findings,

            @Schema(description = "Present if the old part was inside a bought part")
            Optional<Boolean> inside) {
        static PartReplaced of(PartSwap.RecallAfterSwap recall, List<PackFinding> findings, Optional<Boolean> inside) {
            return new PartReplaced(
                    recall,
                    RestResponses.unlessEmpty(findings.stream()
                            .map(finding -> IndustryPackFindingResponse.of(finding, Language.ENGLISH))
                            .toList()),
                    inside);
        }
    }

    @Inject
    private PartReplacementService partReplacementService;

    @Inject
    private ServiceBookService serviceBookService;

    @Inject
    private WorkshopSaleReportingService workshopSaleReportingService;

    @POST
    @Consumes("application/json")
    @Operation(
            operationId = "writeServiceEntry",
            summary = "Write into an item's service book",
            description = "The same entry again changes nothing.")
    public void write(ServiceEntryRequest request) {
        AfterSalesRefusalResponses.requireDone(
                serviceBookService.write(request.code(), request.kind(), day(request.day()), request.words()));
    }

    @POST
    @Path("sales")
    @Consumes("application/json")
    @Operation(
            operationId = "reportWorkshopSale",
            summary = "Report the sale of an item in the workshop",
            description = """
            Only for an item whose dealer records nothing.

            The chain takes no sale of a recalled item, so only its brand gets the report. A workshop can write into \
            its service book without a sale, but cannot replace a part of it.\
            """)
    public void reportSale(WorkshopSale request) {
        AfterSalesRefusalResponses.requireDone(workshopSaleReportingService.report(
                request.code(),
                request.where()
                        .orElseThrow(
                                () -> RequestValidation.refuse("PLACE", "A sale needs \"region\", for example DE-HH.")),
                day(request.day())));
    }

    @POST
    @Path("withdrawals")
    @Consumes("application/json")
    @Operation(operationId = "withdrawServiceEntry", summary = "Withdraw a service entry")
    public void withdraw(ServiceWithdrawal request) {
        AfterSalesRefusalResponses.requireDone(serviceBookService.withdraw(request.code(), request.id()));
    }

    @POST
    @Path("replacements")
    @Consumes("application/json")
    @Operation(operationId = "replacePart", summary = "Replace a part of a sold item", description = """
            A workshop then receives the old part like a shipment.

            A spare that the brand has never let in must pass the checks of a receiving gate, except sampling. For \
            example, its maker must still be authorised, and its recorded values within tolerance.

            The old part may be inside a [bought part](/manual/docs/trace/supplies.md), such as a motor's bearing. \
            The new one must then be the same product. Only the motor's maker can change what the chain has inside \
            the motor, so its warnings about the old bearing still reach the item, until the brand ends them. A \
            spare from the brand's own stock is recorded as built into the item; any other is only in the service \
            book.\
            """)
    @APIResponseSchema(value = PartReplaced.class, responseCode = "200")
    public Response replace(PartReplacement request) {
        return switch (partReplacementService.replace(request.code(), request.oldPart(), request.newPart())) {
            case PartSwapRecorder.Swapped swapped ->
                Response.ok(PartReplaced.of(swapped.recall(), swapped.findings(), Optional.empty()))
                        .build();
            case PartSwapRecorder.SwappedInside inside ->
                Response.ok(PartReplaced.of(inside.recall(), inside.findings(), Optional.of(true)))
                        .build();
            case PartSwapRecorder.NotSwapped not ->
                RestResponses.recorded(new RecordingResult.NotRecorded(not.refusals()));
        };
    }

    private static LocalDate day(String written) {
        try {
            return LocalDate.parse(written);
        } catch (DateTimeParseException e) {
            throw RequestValidation.wrongForm("day", "a day like 2026-12-24");
        }
    }
}
