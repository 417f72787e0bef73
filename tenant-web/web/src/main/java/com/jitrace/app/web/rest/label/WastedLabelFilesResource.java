package com.jitrace.app.web.rest.label;

import com.jitrace.app.goods.printing.WastedLabelImporter;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.DirectImportService;
import com.jitrace.app.web.rest.ImportColumnParameters;
import com.jitrace.app.web.rest.ListChangeResponse;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.security.operation.RequestBodySizeLimit;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** The files in which a printer lists its wasted labels. */
@Path("waste-files")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER})
public class WastedLabelFilesResource {
    @Inject
    private DirectImportService directImportService;

    @POST
    @Consumes({"text/csv", RequestValidation.WORKBOOK, RequestValidation.BINARY_WORKBOOK})
    @RequiredApiScope(ApiKeyScope.CODES)
    @RequestBodySizeLimit(mebibytes = 10)
    @Operation(
            operationId = "importWasteFile",
            summary = "Report a print run from CSV or XLSX",
            description = "The columns are label, last and status. The answer counts the wasted labels as added.")
    @APIResponseSchema(value = ListChangeResponse.class, responseCode = "200")
    public Response take(
            @Parameter(required = true, description = "The id of the print order")
                    @QueryParam("order")
                    @DefaultValue("")
                    String order,
            @Parameter(required = true, description = "The number of good labels")
                    @QueryParam("printed")
                    @DefaultValue("")
                    String printed,
            @BeanParam ImportColumnParameters columns,
            byte[] file) {
        return ListChangeResponse.of(directImportService.take(
                columns.in(WastedLabelImporter.KIND, WastedLabelImporter.options(order, printed)),
                file,
                Integer.MAX_VALUE));
    }
}
