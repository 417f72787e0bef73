package com.jitrace.app.web.rest.label;

import com.jitrace.app.goods.label.logistic.LogisticLabelFormat;
import com.jitrace.app.goods.label.logistic.LogisticLabelService;
import com.jitrace.app.goods.label.logistic.LogisticUnit;
import com.jitrace.app.goods.label.logistic.PackingListFile;
import com.jitrace.app.identifier.BatchRef;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.pdf.PdfTimeoutException;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.ResponseLanguage;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.time.Clock;
import java.util.List;
import java.util.Locale;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;

/** The labels and packing lists of cases and pallets. */
@Path("")
@Produces("*/*")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR})
public class LogisticLabelsResource {
    private static final String UNIT = "The SSCC or id of a case or pallet";
    private static final String BATCH = "For a brand: the cases with items of this batch";

    @Inject
    private LogisticLabelService logisticLabelService;

    @Inject
    private Clock clock;

    @GET
    @Path("logistic-labels")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(
            operationId = "downloadLogisticLabels",
            summary = "Download GS1 labels of cases or pallets",
            description = "Name one of unit, inside and batch. A file has up to 500 labels.")
    @APIResponse(responseCode = "200", description = "The file", content = @Content(mediaType = "*/*"))
    public Response labels(
            @Parameter(description = UNIT) @QueryParam("unit") @DefaultValue("") String unit,
            @Parameter(description = "The cases on the pallet with this SSCC or id")
                    @QueryParam("inside")
                    @DefaultValue("")
                    String inside,
            @Parameter(description = BATCH) @QueryParam("batch") @DefaultValue("") String batch,
            @Parameter(description = "How many cases to skip") @QueryParam("offset") @DefaultValue("0") String offset,
            @Parameter(description = "pdf for a roll, a4, zpl for 203 dpi, or zpl300")
                    @QueryParam("format")
                    @DefaultValue("pdf")
                    String named) {
        LogisticLabelFormat format = LogisticLabelFormat.named(named)
                .orElseThrow(() -> RequestValidation.wrongForm("format", "pdf, a4, zpl or zpl300"));
        List<LogisticUnit> units = unit.isEmpty()
                ? logisticLabelService.list(
                        cases(inside, batch),
                        PageParameters.number("offset", offset, 0),
                        LogisticLabelService.LABELS_PER_FILE_MAX)
                : logisticLabelService.find(unit).stream().toList();
        if (units.isEmpty()) {
            throw RequestValidation.notFound();
        }
        String name = "labels-" + units.getFirst().number();
        byte[] file = format.write(units, logisticLabelService.sender());
        return format.isPdf()
                ? download(name + ".pdf", "application/pdf", file)
                : download(name + ".zpl", "text/plain; charset=us-ascii", file);
    }

    @GET
    @Path("packing-lists")
    @RequiredApiScope(ApiKeyScope.CAPTURE)
    @Operation(
            operationId = "downloadPackingList",
            summary = "Download a packing list",
            description = "Name unit or batch.")
    @APIResponse(responseCode = "200", description = "The file", content = @Content(mediaType = "*/*"))
    public Response packingList(
            @Parameter(description = UNIT) @QueryParam("unit") @DefaultValue("") String unit,
            @Parameter(description = BATCH) @QueryParam("batch") @DefaultValue("") String batch,
            @Parameter(description = "pdf or csv") @QueryParam("format") @DefaultValue("pdf") String format,
            @BeanParam ResponseLanguage language) {
        Texts texts = Texts.in(language.chosen());
        if (logisticLabelService.count(cases(unit, batch)) > LogisticLabelService.LISTED_CASES_MAX) {
            throw RequestValidation.refuse(
                    "TOO_MANY_CASES", texts.say("logistic.too-many", LogisticLabelService.LISTED_CASES_MAX));
        }
        PackingListFile list =
                logisticLabelService.packingList(cases(unit, batch)).orElseThrow(RequestValidation::notFound);
        String name = "packing-list-" + list.subject();
        return switch (format.toLowerCase(Locale.ROOT)) {
            case "pdf" -> download(name + ".pdf", "application/pdf", pdf(list, texts));
            case "csv" -> download(name + ".csv", "text/csv; charset=utf-8", list.csv());
            default -> throw RequestValidation.wrongForm("format", "pdf or csv");
        };
    }

    private byte[] pdf(PackingListFile list, Texts texts) {
        try {
            return list.pdf(texts, clock);
        } catch (PdfTimeoutException slow) {
            throw RequestValidation.refuse("TOO_MANY_CASES", texts.say("logistic.too-slow"));
        }
    }

    private static LogisticLabelService.Cases cases(String unit, String batch) {
        if (unit.isEmpty() && batch.isEmpty()) {
            throw RequestValidation.missing("unit");
        }
        return unit.isEmpty()
                ? new LogisticLabelService.OfBatch(new BatchRef(batch))
                : new LogisticLabelService.Inside(unit);
    }

    private static Response download(String name, String type, byte[] file) {
        return Response.ok(file, type)
                .header("Content-Disposition", "attachment; filename=\"" + name + "\"")
                .build();
    }
}
