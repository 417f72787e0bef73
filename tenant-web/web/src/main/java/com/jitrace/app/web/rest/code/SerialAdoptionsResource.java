package com.jitrace.app.web.rest.code;

import com.jitrace.app.goods.adoption.SerialAdoptionPermitService;
import com.jitrace.app.goods.adoption.SerialAdoptionQueries;
import com.jitrace.app.goods.adoption.SerialAdoptionService;
import com.jitrace.app.goods.adoption.SerialImporter;
import com.jitrace.app.goods.adoption.SerialListOptions;
import com.jitrace.app.goods.adoption.SerialUploadService;
import com.jitrace.app.goods.serial.SerialAdoption;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.DirectImportService;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.web.rest.AcceptsFieldsOf;
import com.jitrace.app.web.rest.ImportColumnParameters;
import com.jitrace.app.web.rest.ListChangeResponse;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.security.operation.RequestBodySizeLimit;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DELETE;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Serials that JiTrace did not make. */
@Path("adoptions")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class SerialAdoptionsResource {
    public record AdoptionRequest(
            String gtin,

            @Schema(description = "Up to 100,000, best in the order of packing")
            List<String> serials,

            @Schema(description = "Whether they are printed without a GTIN")
            Optional<Boolean> alone,

            @Schema(description = "States that they cannot be guessed")
            Optional<Boolean> random) {}

    public record AdoptionAnswer(
            String batch,
            String gtin,
            int count,
            boolean alone,
            boolean random,

            @Schema(description = "Whether the chain has the batch, so that its serials are found")
            boolean certified,

            long createdAt) {
        static AdoptionAnswer of(SerialAdoptionQueries.ListedAdoption listed) {
            SerialAdoption one = listed.adoption();
            return new AdoptionAnswer(
                    one.ref().value(),
                    one.gtin(),
                    one.count(),
                    !one.withGtin(),
                    !one.guessable(),
                    listed.certified(),
                    one.createdAt());
        }
    }

    public record AdoptionStarted(String batch, String job, int count) {}

    @AcceptsFieldsOf(SerialPermitAnswer.class)
    public record SerialPermitRequest(
            String gtin,

            @Schema(description = "States that the serials cannot be guessed")
            Optional<Boolean> random,

            @Schema(description = "How many the product's makers may adopt in all; none by default")
            Optional<Long> partnerSerials) {}

    public record SerialPermitAnswer(String gtin, boolean random, long partnerSerials, long usedByPartners) {}

    @Inject
    private SerialAdoptionService serialAdoptionService;

    @Inject
    private SerialUploadService serialUploadService;

    @Inject
    private DirectImportService directImportService;

    @Inject
    private SerialAdoptionQueries serialAdoptionQueries;

    @Inject
    private SerialAdoptionPermitService serialAdoptionPermitService;

    @GET
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    @Operation(
            operationId = "listAdoptions",
            summary = "List the batches with adopted serials",
            description = "Newest first.")
    @APIResponseSchema(value = AdoptionAnswer[].class, responseCode = "200")
    public Response all(@BeanParam PageParameters slice) {
        return slice.list(
                ListQuery.PAGE_ROWS_MAX,
                offset -> serialAdoptionQueries.page(ListQuery.skipping(offset)).rows(),
                AdoptionAnswer::of);
    }

    @POST
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.CODES)
    @RequestBodySizeLimit(mebibytes = 10)
    @Operation(
            operationId = "adoptSerials",
            summary = "Adopt serials",
            description = "The id is that of the new batch.")
    @APIResponseSchema(value = ListChangeResponse.class, responseCode = "200")
    public Response adopt(AdoptionRequest request) {
        return ListChangeResponse.of(serialAdoptionService.adopt(
                request.gtin(),
                new SerialListOptions(
                        !request.alone().orElse(false), request.random().orElse(false)),
                request.serials()));
    }

    @POST
    @Path("imports")
    @Consumes({"text/csv", RequestValidation.WORKBOOK, RequestValidation.BINARY_WORKBOOK})
    @RequiredApiScope(ApiKeyScope.CODES)
    @RequestBodySizeLimit(mebibytes = 10)
    @Operation(
            operationId = "importSerials",
            summary = "Adopt serials from CSV or XLSX",
            description = "The columns are serial, gtin and hidden code, which has a cap maker's own.")
    @APIResponseSchema(value = ListChangeResponse.class, responseCode = "200")
    public Response take(@BeanParam SerialParameters said, @BeanParam ImportColumnParameters columns, byte[] file) {
        return ListChangeResponse.of(
                directImportService.take(columns.in(SerialImporter.KIND, said.options()), file, Integer.MAX_VALUE));
    }

    @POST
    @Path("lists")
    @Consumes("text/csv")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    @RequiredApiScope(ApiKeyScope.CODES)
    @RequestBodySizeLimit(mebibytes = 1024)
    @Operation(operationId = "uploadSerials", summary = "Adopt up to ten million serials", description = """
            One in each line. A job adopts all of them or none.

            The list is judged like a table; its first 2,000 serials show what is usual. A line like `A1001-A1003` \
            or `2-Jan` refuses it, unless you add `accept=serial`. The job goes on after a restart.\
            """)
    @APIResponseSchema(value = AdoptionStarted.class, responseCode = "202")
    public Response upload(
            @BeanParam SerialParameters said,
            @Parameter(description = "serial takes them as they are written, also those that look damaged")
                    @QueryParam("accept")
                    @DefaultValue("")
                    String accept,
            InputStream list)
            throws IOException {
        return switch (serialUploadService.upload(said.gtin(), said.form(), accept.equals("serial"), list)) {
            case SaveResult.Stored stored ->
                Response.accepted(new AdoptionStarted(
                                stored.ids().getFirst(), stored.ids().getLast(), stored.added()))
                        .build();
            case SaveResult.NotStored not -> {
                // a client that is still sending would not read the answer
                list.transferTo(OutputStream.nullOutputStream());
                yield ListChangeResponse.refused(not.faults());
            }
        };
    }

    @GET
    @Path("permits")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    @Operation(operationId = "listSerialPermits", summary = "List the products that take serials by EPCIS")
    public List<SerialPermitAnswer> permits() {
        return serialAdoptionPermitService.all().stream()
                .map(one -> new SerialPermitAnswer(
                        one.permit().gtin(),
                        !one.permit().guessable(),
                        one.permit().partnerSerialsMax(),
                        one.usedByPartners()))
                .toList();
    }

    @POST
    @Path("permits")
    @Consumes("application/json")
    @Allowed(Role.BRAND_ADMIN)
    @RequiredApiScope(ApiKeyScope.CODES)
    @Operation(operationId = "permitSerials", summary = "Take a product's serials by EPCIS")
    public List<SerialPermitAnswer> permit(SerialPermitRequest request) {
        if (!serialAdoptionPermitService.permit(
                request.gtin(),
                request.random().orElse(false),
                request.partnerSerials().orElse(0L))) {
            throw RequestValidation.wrongForm("gtin", "that of one of your products");
        }
        return permits();
    }

    @DELETE
    @Path("permits")
    @Allowed(Role.BRAND_ADMIN)
    @RequiredApiScope(ApiKeyScope.CODES)
    @Operation(operationId = "withdrawSerialPermit", summary = "Stop taking a product's serials by EPCIS")
    public List<SerialPermitAnswer> withdraw(@QueryParam("gtin") @DefaultValue("") String gtin) {
        if (!serialAdoptionPermitService.withdraw(gtin)) {
            throw RequestValidation.wrongForm("gtin", "that of one of your products");
        }
        return permits();
    }
}
