package com.jitrace.app.web.rest.site;

import com.jitrace.app.geo.AdministrativeDivisions;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.importing.DirectImportService;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.site.Site;
import com.jitrace.app.organisation.site.SiteForm;
import com.jitrace.app.organisation.site.SiteImporter;
import com.jitrace.app.organisation.site.SiteService;
import com.jitrace.app.organisation.site.SiteStaffService;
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
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** The warehouses and shops of the signed-in organisation. */
@Path("sites")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.DISTRIBUTOR, Role.SUPPLIER})
public class SitesResource {
    private static final int ROWS_MAX = 2_000;

    public record SiteAnswer(
            String id,

            @Schema(description = "In a brand's list the party that runs it; empty for an own site")
            String partner,

            Site.Kind kind,
            String name,
            String region,
            String city,

            @Schema(description = "The prefecture, county or town of that city, like CN-4405; or empty")
            String division,

            String gln,
            String link,
            boolean closed,

            @Schema(description = "false when another organisation keeps its data")
            boolean editable) {
        static SiteAnswer of(Site site) {
            return new SiteAnswer(
                    site.id(),
                    site.party().value(),
                    site.kind(),
                    site.name(),
                    site.region(),
                    site.city(),
                    AdministrativeDivisions.of(site.region(), site.city()).orElse(""),
                    site.gln(),
                    site.link(),
                    site.closed(),
                    site.editable());
        }
    }

    @AcceptsFieldsOf(SiteAnswer.class)
    public record SiteRequest(
            @Schema(description = "Of the site to change; without it, its GLN or its name and place find it")
            Optional<String> id,

            String name,

            @Schema(description = "SHOP, ONLINE_SHOP or WAREHOUSE")
            String kind,

            @Schema(description = "An ISO 3166-2 code, a name that only one region has, or a Chinese address")
            String region,

            Optional<String> city,
            Optional<String> gln,
            Optional<String> link,

            @Schema(description = "For a brand: the party or name of the partner that runs it")
            Optional<String> partner) {}

    public record StaffRequest(
            @Schema(description = "The person's id, from /people")
            String account,

            @Schema(description = "Its id or GLN; empty for none")
            String site) {}

    @Inject
    private DirectImportService directImportService;

    @Inject
    private SiteService siteService;

    @Inject
    private SiteStaffService siteStaffService;

    @GET
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SUPPLIER, Role.AUDITOR})
    @Operation(
            operationId = "listSites",
            summary = "List sites",
            description = "By name; a brand also gets the shops of its partners.")
    @APIResponseSchema(value = SiteAnswer[].class, responseCode = "200")
    public Response all(@BeanParam PageParameters slice) {
        return slice.list(
                ROWS_MAX, offset -> siteService.all().stream().skip(offset).toList(), SiteAnswer::of);
    }

    @POST
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.PARTNERS)
    @Operation(operationId = "writeSite", summary = "Add or change a site")
    @APIResponseSchema(value = ListChangeResponse.class, responseCode = "200")
    public Response write(SiteRequest site) {
        return ListChangeResponse.of(siteService.save(
                site.id().orElse(""),
                new SiteForm(
                        site.name(),
                        site.kind(),
                        site.region(),
                        site.city().orElse(""),
                        site.gln().orElse(""),
                        site.link().orElse(""),
                        site.partner().orElse(""))));
    }

    @POST
    @Path("imports")
    @Consumes({"text/csv", RequestValidation.WORKBOOK, RequestValidation.BINARY_WORKBOOK})
    @RequiredApiScope(ApiKeyScope.PARTNERS)
    @RequestBodySizeLimit(mebibytes = 10)
    @Operation(
            operationId = "importSites",
            summary = "Import sites from CSV or XLSX",
            description = "The columns are name, kind, country, region, city, address, gln, link and partner.")
    @APIResponseSchema(value = ListChangeResponse.class, responseCode = "200")
    public Response take(@BeanParam ImportColumnParameters columns, byte[] file) {
        return ListChangeResponse.of(
                directImportService.take(columns.in(SiteImporter.KIND, ImportOptions.NONE), file, Integer.MAX_VALUE));
    }

    @DELETE
    @Path("{id}")
    @RequiredApiScope(ApiKeyScope.PARTNERS)
    @Operation(operationId = "closeSite", summary = "Close a site")
    public void close(@PathParam("id") String id) {
        if (!siteService.close(id)) {
            throw RequestValidation.notFound();
        }
    }

    @POST
    @Path("staff")
    @Consumes("application/json")
    @Operation(
            operationId = "assignSite",
            summary = "Say at which site a person works",
            description = "For administrators.")
    public void assign(StaffRequest request) {
        if (!siteStaffService.assign(request.account(), request.site())) {
            throw RequestValidation.notFound();
        }
    }
}
