package com.jitrace.app.web.rest.partner;

import com.jitrace.app.goods.outcome.RecordingResult;
import com.jitrace.app.governance.tier.PartnerAdmissionService;
import com.jitrace.app.governance.tier.PartnerCodeAccessService;
import com.jitrace.app.governance.tier.PartnerForm;
import com.jitrace.app.governance.tier.PartnerImporter;
import com.jitrace.app.governance.tier.PartnerTreeService;
import com.jitrace.app.governance.tier.PartnershipEndService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.credential.SecretText;
import com.jitrace.app.organisation.importing.DirectImportService;
import com.jitrace.app.organisation.importing.ImportOptions;
import com.jitrace.app.organisation.listing.ListQuery;
import com.jitrace.app.organisation.partner.PartnerDetails;
import com.jitrace.app.organisation.partner.PartnershipState;
import com.jitrace.app.web.rest.ImportColumnParameters;
import com.jitrace.app.web.rest.ListChangeResponse;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.rest.SubmissionAccepted;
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
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import jakarta.ws.rs.core.Response;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;
import org.jspecify.annotations.Nullable;

/** The partners that a brand or a distributor admits itself. */
@Path("tiers")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.DISTRIBUTOR})
public class PartnerTreeResource {
    private static final String UNDER = "For a distributor with several rights to admit: the id of the authorisation";

    public record TierAnswer(
            String party,
            String name,
            String brand,

            @Schema(description = "The party that admitted it; empty for the brand and the operators")
            String parent,

            @Schema(description = "Of its authorisations that have not ended")
            List<String> regions,

            @Schema(description = "Its present territory: codes of countries, regions and divisions, or only *")
            List<String> territory,

            long sites,

            @Schema(description = "That it holds or expects on record; 0 in a distributor's list")
            long items,

            @Schema(description = "Those of them that were opened, and so count as sold")
            long opened,

            @Schema(description = "Whether it has an account")
            boolean joined,

            PartnershipState state,

            @Schema(description = "Whether its EPCIS events have the codes of its goods")
            boolean readsCodes,

            Optional<PartnerDetailsBody> details) {}

    @Schema(description = "name and login for a new organisation, or organisation for one that is here")
    public record AdmissionRequest(
            Optional<String> name,

            @Schema(description = "The sign-in name of its first account; without one, the partner is only listed")
            Optional<String> login,

            @Schema(description = "The reference of an existing organisation")
            Optional<String> organisation,

            @Schema(
                    description =
                            "DISTRIBUTOR, SHOP, PRINTER, FORWARDER, WORKSHOP, CONTRACT_MANUFACTURER, SUPPLIER, ASSEMBLER or PARTS_DISTRIBUTOR")
            String preset,

            @Schema(
                    description =
                            "Countries, regions, cities and counties by name or code, or only *; a distributor may leave them out")
            Optional<List<String>> places,

            @Schema(description = "365 if it is left out") Optional<Integer> days,

            @Schema(description = "Whether it may admit partners of its own")
            Optional<Boolean> admits,

            @Schema(description = UNDER) Optional<String> under,
            Optional<PartnerDetailsBody> details) {}

    public record AdmissionAnswer(
            List<Long> submissions,
            String party,

            @Schema(description = "For a new organisation: opens its first account; it cannot be shown again")
            Optional<SecretText> token) {}

    public record CodeAccessAsked(String approval) {}

    public record PartnershipEnd(
            @Schema(description = "For a brand: its own party, or the partner that gets the stock")
            Optional<String> stockTo) {}

    @Inject
    private PartnerTreeService partnerTreeService;

    @Inject
    private PartnerAdmissionService partnerAdmissionService;

    @Inject
    private DirectImportService directImportService;

    @Inject
    private PartnershipEndService partnershipEndService;

    @Inject
    private PartnerCodeAccessService partnerCodeAccessService;

    @GET
    @Operation(
            operationId = "listTiers",
            summary = "List partners as a tree",
            description =
                    "Each partner is followed by those below it. With q or offset, the answer has up to 50 partners, by name.")
    public List<TierAnswer> all(
            @Parameter(description = "Words of a partner's name or details") @QueryParam("q") @DefaultValue("")
                    String text,
            @Parameter(description = "How many partners to skip") @QueryParam("offset") @Nullable String offset) {
        List<PartnerTreeService.TierRow> rows = text.isEmpty() && offset == null
                ? partnerTreeService.all()
                : partnerTreeService
                        .page(new ListQuery(
                                text.strip(),
                                "",
                                false,
                                1,
                                ListQuery.PAGE_ROWS_MAX,
                                offset == null ? 0 : PageParameters.number("offset", offset, 0)))
                        .rows();
        return rows.stream()
                .map(row -> new TierAnswer(
                        row.party().value(),
                        row.name(),
                        row.brand(),
                        row.parent(),
                        row.regions(),
                        row.territory(),
                        row.sites(),
                        row.items() + row.opened(),
                        row.opened(),
                        row.joined(),
                        row.state(),
                        row.readsCodes(),
                        PartnerDetailsBody.of(row.details())))
                .toList();
    }

    @POST
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.PARTNERS)
    @Operation(operationId = "admitOwnPartner", summary = "Admit and authorise a partner")
    @APIResponseSchema(value = AdmissionAnswer.class, responseCode = "202")
    public Response admit(AdmissionRequest request) {
        PartnerForm form = new PartnerForm(
                request.name().orElse(""),
                request.login().orElse(""),
                request.organisation().orElse(""),
                request.preset(),
                String.join(";", request.places().orElse(List.of())),
                request.days().orElse(PartnerForm.USUAL_DAYS),
                request.admits().orElse(false),
                request.details().map(PartnerDetailsBody::details).orElse(PartnerDetails.NONE));
        return switch (partnerAdmissionService.admit(request.under().orElse(""), form)) {
            case PartnerAdmissionService.Admitted admitted ->
                RestResponses.accepted(
                        new AdmissionAnswer(
                                List.of(admitted.submission()),
                                admitted.party().value(),
                                admitted.token().map(SecretText::new)),
                        admitted.submission());
            case PartnerAdmissionService.NotAdmitted not -> ListChangeResponse.refused(not.faults());
        };
    }

    @POST
    @Path("imports")
    @Consumes({"text/csv", RequestValidation.WORKBOOK, RequestValidation.BINARY_WORKBOOK})
    @RequiredApiScope(ApiKeyScope.PARTNERS)
    @RequestBodySizeLimit(mebibytes = 10)
    @Operation(operationId = "importPartners", summary = "Admit partners from CSV or XLSX", description = """
            The columns are name, login, kind, places, days and admits, and for a brand partner number, contact, \
            phone, address and salesperson. The only id in the answer is that of the job.

            Kind, login and admits count only for new partners. A revoked authorisation is not renewed. A brand with \
            its own key countersigns once for up to 400 new or renewed authorisations, and once for each move to \
            another province.\
            """)
    @APIResponseSchema(value = ListChangeResponse.class, responseCode = "200")
    public Response take(
            @Parameter(description = UNDER) @QueryParam("under") @DefaultValue("") String under,
            @BeanParam ImportColumnParameters columns,
            byte[] file) {
        return ListChangeResponse.of(directImportService.take(
                columns.in(PartnerImporter.KIND, ImportOptions.of(PartnerImporter.UNDER, under)), file, 0));
    }

    @POST
    @Path("{party}/endings")
    @Consumes("application/json")
    @RequiredApiScope(ApiKeyScope.PARTNERS)
    @Operation(
            operationId = "endPartnership",
            summary = "End a partnership",
            description = "Also of the partners below it.")
    @APIResponseSchema(value = SubmissionAccepted.class, responseCode = "202")
    public Response end(@PathParam("party") String party, PartnershipEnd request) {
        if (partnershipEndService.concerned(new PartyId(party)).isEmpty()) {
            throw RequestValidation.notFound();
        }
        RecordingResult ended = partnershipEndService.end(
                new PartyId(party), request.stockTo().map(PartyId::new).orElse(PartyId.NONE));
        return ended instanceof RecordingResult.Waiting waiting
                        && waiting.outboxIds().isEmpty()
                ? Response.accepted(new SubmissionAccepted(List.of(), Optional.of(0), Optional.empty()))
                        .build()
                : RestResponses.recorded(ended);
    }

    @POST
    @Path("{party}/code-access")
    @Allowed(Role.BRAND_ADMIN)
    @Operation(
            operationId = "askCodeAccess",
            summary = "Let a partner read codes in EPCIS",
            description = "Another administrator must approve it.")
    @APIResponseSchema(value = CodeAccessAsked.class, responseCode = "202")
    public Response share(@PathParam("party") String party) {
        return Response.accepted(partnerCodeAccessService
                        .ask(new PartyId(party))
                        .map(CodeAccessAsked::new)
                        .orElseThrow(RequestValidation::notFound))
                .build();
    }

    @DELETE
    @Path("{party}/code-access")
    @Allowed(Role.BRAND_ADMIN)
    @RequiredApiScope(ApiKeyScope.PARTNERS)
    @Operation(operationId = "endCodeAccess", summary = "Stop a partner's reading of codes")
    public void stopSharing(@PathParam("party") String party) {
        if (!partnerCodeAccessService.stop(new PartyId(party))) {
            throw RequestValidation.notFound();
        }
    }
}
