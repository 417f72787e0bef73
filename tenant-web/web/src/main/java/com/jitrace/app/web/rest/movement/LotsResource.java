package com.jitrace.app.web.rest.movement;

import com.jitrace.app.goods.lot.LotDates;
import com.jitrace.app.goods.lot.LotForm;
import com.jitrace.app.goods.lot.LotImporter;
import com.jitrace.app.goods.lot.LotService;
import com.jitrace.app.goods.movement.MovementService;
import com.jitrace.app.goods.movement.command.NameLotCommand;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.DirectImportService;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.web.rest.AcceptsFieldsOf;
import com.jitrace.app.web.rest.GoodsFields;
import com.jitrace.app.web.rest.ImportColumnParameters;
import com.jitrace.app.web.rest.ListChangeResponse;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.ResponseLanguage;
import com.jitrace.app.web.rest.SubmissionAccepted;
import com.jitrace.app.web.security.operation.RequestBodySizeLimit;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** The production lots of the signed-in brand. */
@Path("lots")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class LotsResource {
    @Schema(description = "Days are like 2026-12-24")
    public record LotAnswer(
            String id,
            String product,
            String gtin,
            String lot,
            Optional<String> made,
            Optional<String> expires,
            Optional<String> bestBefore,
            long items,
            long unsold,
            @Schema(description = "By pack.attribute") Optional<Map<String, String>> attributes) {
        static LotAnswer of(LotService.LotRow row) {
            LotDates days = row.days();
            return new LotAnswer(
                    row.id(),
                    row.productId().value(),
                    row.gtin(),
                    row.label(),
                    days.made().map(LocalDate::toString),
                    days.expires().map(LocalDate::toString),
                    days.bestBefore().map(LocalDate::toString),
                    row.items(),
                    row.unsold(),
                    Optional.of(row.attributes()).filter(values -> !values.isEmpty()));
        }
    }

    @Schema(description = "A day or attribute that is left out stays as it is; an empty one is removed")
    @AcceptsFieldsOf(LotAnswer.class)
    public record LotRequest(
            @Schema(description = "Its GTIN or id") String product,
            String lot,
            Optional<String> made,
            Optional<String> expires,
            Optional<String> bestBefore,
            Optional<Map<String, String>> attributes)
            implements PackValues {}

    public record LotAssignment(
            Optional<List<String>> codes,
            Optional<String> unit,
            Optional<String> batch,
            Optional<Integer> first,
            Optional<Integer> last,
            String lot)
            implements GoodsFields {}

    @Inject
    private DirectImportService directImportService;

    @Inject
    private LotService lotService;

    @Inject
    private MovementService movementService;

    @Inject
    private MovementResponses movementResponses;

    @GET
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    @Operation(operationId = "listLots", summary = "List lots", description = "Newest first.")
    @APIResponseSchema(value = LotAnswer[].class, responseCode = "200")
    public Response all(
            @Parameter(description = "Part of a label, a product's name or a GTIN") @QueryParam("q") @DefaultValue("")
                    String text,
            @BeanParam PageParameters slice) {
        return slice.list(
                LotService.ROWS_MAX,
                offset -> lotService
                        .page(new ListQuery(text, "", false, 1, LotService.ROWS_MAX, offset))
                        .rows(),
                LotAnswer::of);
    }

    @POST
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "writeLot", summary = "Store the days and attributes of a lot")
    @APIResponseSchema(value = ListChangeResponse.class, responseCode = "200")
    public Response write(LotRequest request) {
        Map<String, String> values = new HashMap<>(request.packValues());
        request.made().ifPresent(day -> values.put(LotForm.MADE, day));
        request.expires().ifPresent(day -> values.put(LotForm.EXPIRES, day));
        request.bestBefore().ifPresent(day -> values.put(LotForm.BEST_BEFORE, day));
        return ListChangeResponse.of(lotService.save(new LotForm(request.product(), request.lot(), values)));
    }

    @POST
    @Path("imports")
    @Consumes({"text/csv", RequestValidation.WORKBOOK, RequestValidation.BINARY_WORKBOOK})
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @RequestBodySizeLimit(mebibytes = 10)
    @Operation(
            operationId = "importLots",
            summary = "Import lots from CSV or XLSX",
            description = "The columns are gtin, lot, made, expires, best before, and pack.attribute.")
    @APIResponseSchema(value = ListChangeResponse.class, responseCode = "200")
    public Response take(@BeanParam ImportColumnParameters columns, byte[] file) {
        return ListChangeResponse.of(
                directImportService.take(columns.in(LotImporter.KIND, ImportOptions.NONE), file, Integer.MAX_VALUE));
    }

    @POST
    @Path("assignments")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(operationId = "assignLot", summary = "Name the lot of released items")
    @APIResponseSchema(value = SubmissionAccepted.class, responseCode = "202")
    public Response assign(LotAssignment request, @BeanParam ResponseLanguage language) {
        return movementResponses.of(
                movementService.record(new NameLotCommand(request.selection(), request.lot())),
                request.codes(),
                language);
    }
}
