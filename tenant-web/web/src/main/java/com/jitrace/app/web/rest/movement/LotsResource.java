package com.jitrace.app.web.rest.movement;

import com.jitrace.app.goods.lot.DatingLots;
import com.jitrace.app.goods.lot.LotDays;
import com.jitrace.app.goods.lot.LotForm;
import com.jitrace.app.goods.lot.LotImporter;
import com.jitrace.app.goods.movement.RecordingMovements;
import com.jitrace.app.goods.movement.command.NameLot;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.Scope;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.importing.ImportingAtOnce;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.web.rest.AnswerLanguage;
import com.jitrace.app.web.rest.ColumnParameters;
import com.jitrace.app.web.rest.GoodsFields;
import com.jitrace.app.web.rest.ListAnswer;
import com.jitrace.app.web.rest.Requests;
import com.jitrace.app.web.rest.Slice;
import com.jitrace.app.web.rest.Submitted;
import com.jitrace.app.web.security.operation.BodyLimit;
import com.jitrace.app.web.security.operation.NeedsScope;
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
        static LotAnswer of(DatingLots.LotRow row) {
            LotDays days = row.days();
            return new LotAnswer(
                    row.id(),
                    row.productId(),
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
    private ImportingAtOnce importing;

    @Inject
    private DatingLots dating;

    @Inject
    private RecordingMovements movements;

    @Inject
    private MovementAnswers answers;

    @GET
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    @Operation(operationId = "listLots", summary = "List lots", description = "Newest first.")
    @APIResponseSchema(value = LotAnswer[].class, responseCode = "200")
    public Response all(
            @Parameter(description = "Part of a label, a product's name or a GTIN") @QueryParam("q") @DefaultValue("")
                    String text,
            @BeanParam Slice slice) {
        return slice.list(
                DatingLots.ROWS_MAX,
                offset -> dating.page(new ListQuery(text, "", false, 1, DatingLots.ROWS_MAX, offset))
                        .rows(),
                LotAnswer::of);
    }

    @POST
    @Consumes("application/json")
    @NeedsScope(Scope.CAPTURE)
    @Operation(operationId = "writeLot", summary = "Store the days and attributes of a lot")
    @APIResponseSchema(value = ListAnswer.class, responseCode = "200")
    public Response write(LotRequest request) {
        Map<String, String> values = new HashMap<>(request.packValues());
        request.made().ifPresent(day -> values.put(LotForm.MADE, day));
        request.expires().ifPresent(day -> values.put(LotForm.EXPIRES, day));
        request.bestBefore().ifPresent(day -> values.put(LotForm.BEST_BEFORE, day));
        return ListAnswer.of(dating.save(new LotForm(request.product(), request.lot(), values)));
    }

    @POST
    @Path("imports")
    @Consumes({"text/csv", Requests.WORKBOOK, Requests.BINARY_WORKBOOK})
    @NeedsScope(Scope.CAPTURE)
    @BodyLimit(mebibytes = 10)
    @Operation(
            operationId = "importLots",
            summary = "Import lots from CSV or XLSX",
            description = "The columns are gtin, lot, made, expires, best before, and pack.attribute.")
    @APIResponseSchema(value = ListAnswer.class, responseCode = "200")
    public Response take(@BeanParam ColumnParameters columns, byte[] file) {
        return ListAnswer.of(importing.take(columns.in(LotImporter.KIND, ImportOptions.NONE), file, Integer.MAX_VALUE));
    }

    @POST
    @Path("assignments")
    @Consumes("application/json")
    @NeedsScope(Scope.CAPTURE)
    @Operation(operationId = "assignLot", summary = "Name the lot of released items")
    @APIResponseSchema(value = Submitted.class, responseCode = "202")
    public Response assign(LotAssignment request, @BeanParam AnswerLanguage language) {
        return answers.of(movements.record(new NameLot(request.selection(), request.lot())), request.codes(), language);
    }
}
