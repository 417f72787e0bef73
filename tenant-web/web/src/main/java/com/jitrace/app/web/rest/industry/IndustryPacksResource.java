package com.jitrace.app.web.rest.industry;

import com.jitrace.app.extension.BrandPackSettings;
import com.jitrace.app.extension.BrandPacks;
import com.jitrace.app.extension.PackDescription;
import com.jitrace.app.extension.PackSettingsService;
import com.jitrace.app.goods.outcome.IndustryPackFindingResponse;
import com.jitrace.app.insight.industry.PackFindingQueries;
import com.jitrace.app.insight.industry.PackReportService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.text.Language;
import com.jitrace.app.web.rest.AcceptsFieldsOf;
import com.jitrace.app.web.rest.IndustryPackFieldResponse;
import com.jitrace.app.web.rest.ListChangeResponse;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.ResponseLanguage;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.rest.work.JobResponse;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** The industry packs of the signed-in brand. */
@Path("packs")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
public class IndustryPacksResource {
    public record PackAnswer(
            String id,
            String name,
            String version,
            boolean enabled,
            boolean stopOnFailure,
            Map<String, String> settings,
            List<IndustryPackFieldResponse> settingFields,
            List<IndustryPackFieldResponse> productFields,
            List<IndustryPackFieldResponse> lotFields,
            @Schema(description = "Each is pack.report") List<String> reports) {}

    @Schema(description = "What is left out stays as it is")
    @AcceptsFieldsOf(PackAnswer.class)
    public record PackChoiceRequest(
            boolean enabled,

            @Schema(description = "All settings, by pack.setting")
            Optional<Map<String, String>> settings,

            @Schema(
                    description =
                            "Refuse every step that the pack fails to check, and not only sales, shipments and building in")
            Optional<Boolean> stopOnFailure) {}

    public record PackGoodsReleaseAnswer(
            @Schema(description = "The request that another administrator decides")
            String approval) {}

    public record PackReportRequest(
            @Schema(description = "pack.report") String report,

            @Schema(description = "The first day in your time zone, like 2026-12-01")
            String from,

            @Schema(description = "The last day") String to) {}

    public record StoredFindingAnswer(
            IndustryPackFindingResponse finding,

            @Schema(description = "The first of its items, like 7F3KQ/0-11")
            String goods,

            long items,

            @Schema(description = "The party that recorded the step")
            String author,

            @Schema(description = "Milliseconds since 1970") long at) {}

    @Inject
    private PackSettingsService packSettingsService;

    @Inject
    private PackReportService packReportService;

    @Inject
    private PackFindingQueries packFindingQueries;

    @GET
    @Operation(operationId = "listPacks", summary = "List the installed industry packs")
    public List<PackAnswer> all(@BeanParam ResponseLanguage language) {
        return packSettingsService.own().installed().stream()
                .map(pack -> answer(pack, language.chosen()))
                .toList();
    }

    private PackAnswer answer(PackDescription pack, Language language) {
        BrandPackSettings choice = packSettingsService.choice(pack.id());
        return new PackAnswer(
                pack.id(),
                pack.name().in(language),
                pack.version(),
                choice.enabled(),
                choice.stopOnFailure(),
                choice.settings(),
                IndustryPackFieldResponse.of(pack.settingFields().fields(), language),
                IndustryPackFieldResponse.of(pack.productFields().fields(), language),
                IndustryPackFieldResponse.of(pack.lotFields().fields(), language),
                pack.reports().stream()
                        .map(report -> pack.qualified(report.id()))
                        .toList());
    }

    @POST
    @Path("{id}")
    @Consumes("application/json")
    @Allowed(Role.BRAND_ADMIN)
    @Operation(operationId = "choosePack", summary = "Switch a pack on or off")
    @APIResponseSchema(value = ListChangeResponse.class, responseCode = "200")
    public Response choose(@PathParam("id") String id, PackChoiceRequest request) {
        BrandPacks own = packSettingsService.own();
        if (own.choice(id).isEmpty()
                && own.installed().stream().noneMatch(pack -> pack.id().equals(id))) {
            throw RequestValidation.notFound();
        }
        BrandPackSettings known = packSettingsService.choice(id);
        return ListChangeResponse.of(packSettingsService.choose(new BrandPackSettings(
                id,
                request.enabled(),
                request.settings().orElse(known.settings()),
                request.stopOnFailure().orElse(known.stopOnFailure()))));
    }

    @POST
    @Path("{id}/releases")
    @Allowed(Role.BRAND_ADMIN)
    @Operation(
            operationId = "requestPackGoodsRelease",
            summary = "Ask to free goods from the stops of a pack that is off")
    @APIResponseSchema(value = PackGoodsReleaseAnswer.class, responseCode = "202")
    public Response release(@PathParam("id") String id) {
        return packSettingsService
                .askToReleaseGoods(id)
                .map(approval -> Response.accepted(new PackGoodsReleaseAnswer(approval))
                        .location(URI.create("/api/v1/approvals/" + approval))
                        .build())
                .orElseGet(() -> RestResponses.refused(
                        "NOT_ASKED",
                        "Nothing was asked",
                        List.of(RestResponses.Fault.of("", "packs.release-needs-off"))));
    }

    @POST
    @Path("reports")
    @Consumes("application/json")
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER})
    @Operation(
            operationId = "orderPackReport",
            summary = "Order a pack's report",
            description = "The job's file is CSV.")
    @APIResponseSchema(value = JobResponse.class, responseCode = "202")
    public Response order(PackReportRequest request, @BeanParam ResponseLanguage language) {
        return switch (packReportService.order(request.report(), request.from(), request.to(), language.chosen())) {
            case PackReportService.Started started ->
                Response.accepted(JobResponse.of(started.job()))
                        .location(URI.create("/api/v1/jobs/" + started.job().id()))
                        .build();
            case PackReportService.NotStarted not -> ListChangeResponse.refused(List.of(not.fault()));
        };
    }

    @GET
    @Path("findings")
    @Operation(
            operationId = "listPackFindings",
            summary = "List what packs found in steps",
            description = "Newest first.")
    @APIResponseSchema(value = StoredFindingAnswer[].class, responseCode = "200")
    public Response findings(@BeanParam PageParameters slice, @BeanParam ResponseLanguage language) {
        return slice.list(
                PackFindingQueries.ROWS_MAX,
                offset -> packFindingQueries
                        .page(new ListQuery("", "", false, 1, PackFindingQueries.ROWS_MAX, offset))
                        .rows(),
                one -> new StoredFindingAnswer(
                        IndustryPackFindingResponse.of(one.finding(), language.chosen()),
                        one.goods(),
                        one.items(),
                        one.author(),
                        one.at()));
    }
}
