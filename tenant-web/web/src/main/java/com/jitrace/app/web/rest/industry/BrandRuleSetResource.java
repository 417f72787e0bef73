package com.jitrace.app.web.rest.industry;

import com.jitrace.app.extension.editing.PackRuleWording;
import com.jitrace.app.extension.editing.RuleSetDraftService;
import com.jitrace.app.extension.editing.RuleSetPublicationService;
import com.jitrace.app.extension.editing.RuleSetService;
import com.jitrace.app.extension.ruleset.RuleDryRunResult;
import com.jitrace.app.extension.ruleset.RuleSetVersion;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.table.SaveResult;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.rest.ListChangeResponse;
import com.jitrace.app.web.rest.ResponseLanguage;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.NotFoundException;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.core.Response;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.enums.SchemaType;
import org.eclipse.microprofile.openapi.annotations.media.Content;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.RequestBody;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponse;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** The signed-in brand's own fields, steps and rules as a pack file. */
@Path("rules")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
public class BrandRuleSetResource {
    private static final String PACK_FILE = "A pack file, as the manual's page on own steps and rules describes it";

    public record RuleSetAnswer(
            @Schema(description = "The newest first") List<RuleSetVersionAnswer> versions,
            boolean hasDraft,

            @Schema(description = "Of the draft, or else of the newest version")
            List<RuleAnswer> rules,

            @Schema(description = "The steps that the draft's dry run has replayed; absent until it is done")
            Optional<Long> replayedSteps) {}

    public record RuleSetVersionAnswer(
            int version,
            RuleSetVersion.VersionState state,

            @Schema(description = "The doc of its note; absent if it changed only fields")
            Optional<String> commitment) {}

    public record RuleAnswer(
            String id,
            String sentence,

            @Schema(description = "In the dry run: the steps at which it fires")
            Optional<Long> steps,

            @Schema(description = "In the dry run: the unsold items that it stops, if they can be counted")
            Optional<Long> stock) {}

    public record RuleDryRunAnswer(String job) {}

    @Inject
    private RuleSetService ruleSets;

    @Inject
    private RuleSetDraftService drafts;

    @Inject
    private RuleSetPublicationService publication;

    @GET
    @Operation(operationId = "readRuleSet", summary = "Read the versions and rules of the brand's own pack")
    public RuleSetAnswer read(@BeanParam ResponseLanguage language) {
        RuleSetService.Overview overview = ruleSets.overview();
        PackRuleWording wording =
                new PackRuleWording(overview.edited(), overview.products(), Texts.in(language.chosen()));
        return new RuleSetAnswer(
                overview.versions().stream()
                        .map(version -> new RuleSetVersionAnswer(
                                version.number(),
                                version.state(),
                                Optional.of(version.commitment()).filter(one -> !one.isEmpty())))
                        .toList(),
                overview.draft().isPresent(),
                overview.edited().rules().stream()
                        .map(rule -> {
                            Optional<RuleDryRunResult.RuleResult> result = overview.dryRun().stream()
                                    .flatMap(run -> run.rules().stream())
                                    .filter(one -> one.rule().equals(rule.id()))
                                    .findFirst();
                            return new RuleAnswer(
                                    rule.id(),
                                    wording.sentence(rule),
                                    result.map(RuleDryRunResult.RuleResult::steps),
                                    result.filter(one -> RuleDryRunResult.countsStock(rule))
                                            .map(RuleDryRunResult.RuleResult::stock));
                        })
                        .toList(),
                overview.dryRun().map(RuleDryRunResult::steps));
    }

    @GET
    @Path("versions/{version}")
    @Operation(operationId = "exportRuleSet", summary = "Download a version as a pack file; 0 is the draft")
    @APIResponse(
            responseCode = "200",
            description = "The pack file",
            content =
                    @Content(
                            mediaType = "application/json",
                            schema = @Schema(type = SchemaType.OBJECT, description = PACK_FILE)))
    public Response export(@PathParam("version") int version) {
        return Response.ok(ruleSets.export(version)
                        .orElseThrow(NotFoundException::new)
                        .getBytes(StandardCharsets.UTF_8))
                .build();
    }

    @POST
    @Path("draft")
    @Consumes("application/json")
    @Allowed(Role.BRAND_ADMIN)
    @Operation(operationId = "importRuleSet", summary = "Replace the draft by a pack file")
    @APIResponseSchema(value = ListChangeResponse.class, responseCode = "200")
    public Response importFile(
            @RequestBody(
                            content =
                                    @Content(
                                            mediaType = "application/json",
                                            schema =
                                                    @Schema(
                                                            type = SchemaType.STRING,
                                                            format = "binary",
                                                            description = PACK_FILE)))
                    InputStream file)
            throws IOException {
        return ListChangeResponse.of(drafts.importFile(file.readNBytes(RuleSetDraftService.FILE_BYTES_MAX + 1)));
    }

    @POST
    @Path("draft/dry-run")
    @Allowed(Role.BRAND_ADMIN)
    @Operation(operationId = "tryRuleSet", summary = "Start the dry run of the draft")
    @APIResponseSchema(value = RuleDryRunAnswer.class, responseCode = "202")
    public Response dryRun() {
        return publication
                .startDryRun()
                .map(job -> Response.accepted(new RuleDryRunAnswer(job.id())).build())
                .orElseGet(() -> ListChangeResponse.of(SaveResult.NotStored.of("", "own-rules.no-draft")));
    }

    @POST
    @Path("versions")
    @Allowed(Role.BRAND_ADMIN)
    @Operation(operationId = "publishRuleSet", summary = "Publish the draft as the next version")
    @APIResponseSchema(value = ListChangeResponse.class, responseCode = "200")
    public Response publish() {
        return ListChangeResponse.of(publication.publish());
    }
}
