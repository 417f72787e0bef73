package com.jitrace.app.web.rest.line;

import com.jitrace.app.goods.outcome.MovementRefusal;
import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.goods.packing.PackingStation;
import com.jitrace.app.goods.packing.ScanPackingService;
import com.jitrace.app.goods.recording.LastUserPlaceService;
import com.jitrace.app.goods.unit.UnitNumber;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.rest.PlaceFields;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.ResponseLanguage;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** The caller's packing station. */
@Path("packing-station")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class PackingStationResource {
    public record StationRequest(
            int itemsPerCase,

            @Schema(description = "Left out or 0 for no pallets")
            Optional<Integer> casesPerPallet,

            @Schema(description = "Whether full units get the brand's next SSCC, so that no label is scanned")
            Optional<Boolean> numbered,

            Optional<String> lot,
            Optional<String> region,
            Optional<String> city)
            implements PlaceFields {}

    public record StationScan(
            @Schema(description = "An item's code or an SSCC, as the scanner read it")
            String code) {}

    public record StationAnswer(
            PackingStation.Awaited awaits,

            @Schema(description = "What to do next, as a sentence")
            String prompt,

            int itemsPerCase,
            int casesPerPallet,

            @Schema(description = "The codes in the open case")
            List<String> items,

            @Schema(description = "The SSCCs on the open pallet")
            List<String> cases,

            @Schema(description = "The SSCCs of the last closed units, newest first")
            List<String> closed) {}

    @Inject
    private ScanPackingService scanPackingService;

    @Inject
    private LastUserPlaceService lastUserPlaceService;

    @GET
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "getPackingStation", summary = "Get the open case and pallet")
    public StationAnswer read(@BeanParam ResponseLanguage language) {
        PackingStation station = scanPackingService.station().orElseThrow(RequestValidation::notFound);
        return new StationAnswer(
                station.awaits(),
                station.prompt(Texts.in(language.chosen())),
                station.setup().itemsPerCase(),
                station.setup().casesPerPallet(),
                scanPackingService.labels(station),
                station.cases().stream().map(UnitNumber::value).toList(),
                station.closed().stream().map(UnitNumber::value).toList());
    }

    @POST
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "startPacking", summary = "Start packing by scans")
    @APIResponseSchema(value = StationAnswer.class, responseCode = "200")
    public Response start(StationRequest request, @BeanParam ResponseLanguage language) {
        return answer(
                scanPackingService.start(new PackingStation.Setup(
                        request.itemsPerCase(),
                        request.casesPerPallet().orElse(0),
                        request.numbered().orElse(false),
                        request.lot().orElse(""),
                        request.where().or(lastUserPlaceService::ofOwnSiteForAnyBrand))),
                language);
    }

    @POST
    @Path("scans")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "scanForPacking", summary = "Scan an item or a label")
    @APIResponseSchema(value = StationAnswer.class, responseCode = "200")
    public Response scan(StationScan request, @BeanParam ResponseLanguage language) {
        return answer(scanPackingService.scan(request.code()), language);
    }

    @POST
    @Path("closings")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "closePackingUnit", summary = "Close a case or pallet early")
    @APIResponseSchema(value = StationAnswer.class, responseCode = "200")
    public Response close(@BeanParam ResponseLanguage language) {
        return answer(scanPackingService.close(), language);
    }

    @POST
    @Path("reversals")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "undoPackingScan", summary = "Take back the last scan")
    @APIResponseSchema(value = StationAnswer.class, responseCode = "200")
    public Response undo(@BeanParam ResponseLanguage language) {
        return answer(scanPackingService.undo(), language);
    }

    @DELETE
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "finishPacking", summary = "Finish packing by scans")
    public void finish() {
        scanPackingService.finish();
    }

    private Response answer(List<MovementRefusal> refusals, ResponseLanguage language) {
        return refusals.isEmpty()
                ? Response.ok(read(language)).build()
                : RestResponses.recorded(new RecordingResult.NotRecorded(refusals), language.chosen(), Map.of());
    }
}
