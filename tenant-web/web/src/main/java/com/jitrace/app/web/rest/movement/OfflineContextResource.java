package com.jitrace.app.web.rest.movement;

import com.jitrace.app.extension.PackStepService;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.partner.PartnerLookup;
import com.jitrace.app.web.rest.ResponseLanguage;
import com.jitrace.app.web.rest.RestResponses;
import com.jitrace.chain.merkle.Hash;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.BeanParam;
import jakarta.ws.rs.DefaultValue;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import jakarta.ws.rs.QueryParam;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;
import org.eclipse.microprofile.openapi.annotations.parameters.Parameter;

/** What the app must know of a signed-in person before the network is gone. */
@Path("work")
@Produces("application/json")
@RequestScoped
@Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.DISTRIBUTOR, Role.SALESPERSON})
public class OfflineContextResource {
    public record Workplace(
            String account,
            String name,
            String organisation,

            @Schema(description = "To whom the caller can ship")
            List<Receiver> receivers,

            Optional<List<BusinessStepsResource.OfferedStepAnswer>> steps,

            @Schema(description = "Present if the caller may record shop visits")
            Optional<Boolean> visits,

            @Schema(description = "Present if the caller may record steps for partners that record nothing")
            Optional<Boolean> forPartners,

            @Schema(description = "Changes with the receivers")
            Optional<String> receiversVersion,

            @Schema(description = "Present for a salesperson, who records nothing but shop visits")
            Optional<Boolean> onlyVisits) {}

    public record Receiver(
            String party,
            String name,

            @Schema(description = "The brand's own number for it")
            Optional<String> number) {}

    @Inject
    private CurrentUser user;

    @Inject
    private PartnerLookup partnerLookup;

    @Inject
    private PackStepService packStepService;

    @GET
    @Operation(operationId = "getWorkplace", summary = "Get the caller, and to whom it can ship")
    public Workplace read(
            @BeanParam ResponseLanguage language,
            @Parameter(description = "The receiversVersion that the caller has; while it holds, receivers is empty")
                    @QueryParam("known")
                    @DefaultValue("")
                    String known) {
        SignedInUser who = user.required();
        if (who.has(Role.SALESPERSON)) {
            return new Workplace(
                    who.accountId(),
                    who.displayName(),
                    who.organisationName(),
                    List.of(),
                    Optional.empty(),
                    Optional.of(true),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.of(true));
        }
        Optional<Boolean> ofBrand =
                Optional.of(true).filter(any -> who.has(Role.BRAND_ADMIN) || who.has(Role.BRAND_USER));
        List<Receiver> receivers = partnerLookup.addressees(who.organisation()).stream()
                .map(one -> new Receiver(
                        one.party().value(),
                        one.name(),
                        Optional.of(one.number()).filter(number -> !number.isEmpty())))
                .toList();
        String version =
                Hash.over(receivers.toString().getBytes(StandardCharsets.UTF_8)).hex();
        return new Workplace(
                who.accountId(),
                who.displayName(),
                who.organisationName(),
                version.equals(known) ? List.of() : receivers,
                RestResponses.unlessEmpty(
                        BusinessStepsResource.OfferedStepAnswer.all(packStepService, language.chosen())),
                ofBrand,
                ofBrand,
                Optional.of(version),
                Optional.empty());
    }
}
