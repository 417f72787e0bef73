package com.jitrace.app.web.rest.operator;

import com.jitrace.app.governance.AdmissionService;
import com.jitrace.app.governance.ApplicantStatusService;
import com.jitrace.app.governance.BrandApplication;
import com.jitrace.app.governance.BrandApplicationDecisionService;
import com.jitrace.app.governance.BrandApplicationForm;
import com.jitrace.app.governance.BrandApplicationService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import com.jitrace.app.web.rest.MailFields;
import com.jitrace.app.web.rest.PageParameters;
import com.jitrace.app.web.rest.RequestValidation;
import com.jitrace.app.web.rest.RequestWithAlternatives;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.app.web.security.Problem;
import com.jitrace.app.web.security.RestExceptionMapper;
import com.jitrace.app.web.security.address.AnonymousRateLimits;
import com.jitrace.app.web.security.address.ClientAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.servlet.http.HttpServletRequest;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.PathParam;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.WebApplicationException;
import jakarta.ws.rs.core.Response;
import java.util.Optional;
import java.util.Set;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.responses.APIResponseSchema;

/** Applications of brands for admission, and the operators' decisions about them. */
@Path("applications")
@Produces("application/json")
@RequestScoped
public class BrandApplicationsResource {
    private static final int TOO_MANY = 429;

    public record ApplicationRequest(
            @Schema(description = "Of the company") String legalName,

            @Schema(description = "Of the company. A unified social credit code must have the right check character")
            Optional<String> registrationNumber,

            @Schema(description = "The name for consumers") String displayName,
            @Schema(description = "The brand's own") String domain,

            @Schema(description = "GS1 company prefixes, separated by blanks")
            String prefixes,

            @Schema(description = "The first administrator's name")
            String contact,

            @Schema(description = "The first administrator's sign-in name")
            String login,

            @Schema(description = "How many codes the brand asks for")
            @Max(value = LicenceAndPartnerProposalsResource.NUMBER_MAX, message = "at most {value}")
            long codes,

            Optional<String> mail,
            Optional<String> language)
            implements MailFields, RequestWithAlternatives {
        @Override
        public Set<String> unused(Set<String> sent) {
            return sent.contains("mail") ? Set.of() : Set.of("language");
        }
    }

    public record ApplicationReceipt(
            String reference,

            @Schema(description = "To be published at the domain, as the applicant's page explains")
            String token,

            @Schema(description = "The applicant's secret; it cannot be shown again")
            String key,

            @Schema(description = "The address of the applicant's page")
            String page) {}

    public record ApplicationProgress(
            String reference,
            ApplicantStatusService.Stage stage,

            @Schema(description = "How many operators have signed the admission")
            int signed,

            @Schema(description = "How many operators must sign")
            int needed) {}

    public record ApplicationAnswer(
            String id,
            String reference,
            String legalName,
            Optional<String> registrationNumber,
            String displayName,
            String domain,

            @Schema(description = "GS1 company prefixes, separated by blanks")
            String prefixes,

            @Schema(description = "How many codes the brand asks for")
            long codes,

            BrandApplication.State state,

            @Schema(description = "How the domain was validated, or empty")
            String provedBy,

            @Schema(description = "When the domain was validated, in milliseconds since 1970, or 0")
            long provedAt) {

        static ApplicationAnswer of(BrandApplication one) {
            return new ApplicationAnswer(
                    one.id(),
                    one.reference(),
                    one.legalName(),
                    Optional.of(one.registrationNumber()).filter(number -> !number.isEmpty()),
                    one.displayName(),
                    one.domain(),
                    one.prefixes(),
                    one.codes(),
                    one.state(),
                    one.provedBy(),
                    one.provedAt());
        }
    }

    public record BrandAdmission(
            @Schema(description = "How many codes the first licence allows")
            @Min(value = 1, message = "at least {value}")
            @Max(value = BrandApplicationForm.CODES_MAX, message = "at most {value}")
            long codes,

            @Schema(description = "The licence's end, in milliseconds since 1970")
            @Max(value = LicenceAndPartnerProposalsResource.NUMBER_MAX, message = "at most {value}")
            long until,

            @Schema(description = "Must be true: the operator has seen the brand's GS1 licence")
            Optional<Boolean> licenceSeen) {}

    @Inject
    private BrandApplicationService brandApplicationService;

    @Inject
    private ApplicantStatusService applicantStatusService;

    @Inject
    private BrandApplicationDecisionService brandApplicationDecisionService;

    @Inject
    private AnonymousRateLimits rateLimits;

    @Inject
    private HttpServletRequest http;

    @POST
    @Consumes("application/json")
    @Operation(
            operationId = "applyAsBrand",
            summary = "Apply as a brand",
            description = "A few in a quarter of an hour for each address prefix.")
    @APIResponseSchema(value = ApplicationReceipt.class, responseCode = "201")
    public Response apply(ApplicationRequest request) {
        long wait = rateLimits.apply(ClientAddress.of(http));
        if (wait > 0) {
            throw new WebApplicationException(RestExceptionMapper.response(new Problem(
                    TOO_MANY, "TOO_MANY", "Too many applications", "Wait " + wait + " seconds, then try again.")));
        }
        BrandApplicationService.Outcome outcome = brandApplicationService.apply(
                new BrandApplicationForm(
                        request.legalName(),
                        request.registrationNumber().orElse(""),
                        request.displayName(),
                        request.domain(),
                        request.prefixes(),
                        request.contact(),
                        request.login(),
                        request.codes()),
                request.recipient());
        if (outcome instanceof BrandApplicationService.NotApplied not) {
            return RestResponses.refused(
                    "NOT_APPLIED",
                    "Nothing was taken",
                    not.codes().stream()
                            .map(code -> RestResponses.Fault.of("application", code))
                            .toList());
        }
        BrandApplicationService.Applied applied = (BrandApplicationService.Applied) outcome;
        return Response.status(Response.Status.CREATED)
                .entity(new ApplicationReceipt(
                        applied.reference(),
                        applied.token(),
                        applied.key(),
                        SecretLinkPurpose.APPLICATION.address(applied.key())))
                .build();
    }

    @GET
    @Path("keys/{key}")
    @Operation(operationId = "followApplication", summary = "Get the progress of one's own application")
    public ApplicationProgress follow(@PathParam("key") String key) {
        ApplicantStatusService.Standing standing =
                applicantStatusService.look(key).orElseThrow(RequestValidation::notFound);
        return new ApplicationProgress(
                standing.application().reference(), standing.stage(), standing.signed(), standing.needed());
    }

    @GET
    @Allowed(Role.OPERATOR)
    @Operation(operationId = "listApplications", summary = "List brands' applications")
    @APIResponseSchema(value = ApplicationAnswer[].class, responseCode = "200")
    public Response all(@BeanParam PageParameters slice) {
        return slice.list(
                BrandApplicationDecisionService.ROWS_MAX, brandApplicationDecisionService::all, ApplicationAnswer::of);
    }

    @POST
    @Path("{id}/checks")
    @Allowed(Role.OPERATOR)
    @Operation(operationId = "checkApplicationDomain", summary = "Look for the domain's token now")
    public ApplicationAnswer check(@PathParam("id") String id) {
        return ApplicationAnswer.of(brandApplicationDecisionService.check(id).orElseThrow(RequestValidation::notFound));
    }

    @POST
    @Path("{id}/proposals")
    @Consumes("application/json")
    @Allowed(Role.OPERATOR)
    @Operation(operationId = "proposeBrand", summary = "Propose to admit a brand")
    @APIResponseSchema(value = ProposalResponse.class, responseCode = "202")
    public Response propose(@PathParam("id") String id, BrandAdmission request) {
        return ProposalsResource.answer(brandApplicationDecisionService.propose(
                id,
                new AdmissionService.Grant(request.codes(), request.until()),
                request.licenceSeen().orElse(false)));
    }

    @POST
    @Path("{id}/declines")
    @Allowed(Role.OPERATOR)
    @Operation(operationId = "declineApplication", summary = "Decline an application")
    public void decline(@PathParam("id") String id) {
        if (!brandApplicationDecisionService.decline(id)) {
            throw RequestValidation.notFound();
        }
    }
}
