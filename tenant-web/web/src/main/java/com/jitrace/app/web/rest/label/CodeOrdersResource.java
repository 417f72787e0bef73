package com.jitrace.app.web.rest.label;

import com.jitrace.app.goods.printing.CodeOrderImporter;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.DirectImportService;
import com.jitrace.app.web.rest.ImportColumnParameters;
import com.jitrace.app.web.rest.ListChangeResponse;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.security.operation.RequiredApiScope;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Orders of codes and labels for several products. */
@Path("code-orders")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
public class CodeOrdersResource {
    @Inject
    private DirectImportService directImportService;

    @POST
    @Consumes({"text/csv", RequestValidation.WORKBOOK, RequestValidation.BINARY_WORKBOOK})
    @RequiredApiScope(ApiKeyScope.CODES)
    @Operation(
            operationId = "orderCodesByFile",
            summary = "Order codes and labels for several products",
            description =
                    "The columns are gtin or sku, quantity and lot. The answer's ids are the new batches. One request at /approvals covers all labels.")
    @APIResponseSchema(value = ListChangeResponse.class, responseCode = "200")
    public Response order(@BeanParam LabelOptions labels, @BeanParam ImportColumnParameters columns, byte[] file) {
        return ListChangeResponse.of(directImportService.take(
                columns.in(CodeOrderImporter.KIND, labels.options()), file, Integer.MAX_VALUE));
    }
}
