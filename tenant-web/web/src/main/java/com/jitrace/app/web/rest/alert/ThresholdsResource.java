package com.jitrace.app.web.rest.alert;

import com.jitrace.app.channel.detection.AlertThresholdService;
import com.jitrace.app.channel.detection.ThresholdDryRun;
import com.jitrace.app.consumer.scananalysis.AlertThresholds;
import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.text.Language;
import com.jitrace.app.text.Texts;
import com.jitrace.app.web.rest.AcceptsFieldsOf;
import com.jitrace.app.web.rest.RequestValidation;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.ws.rs.Consumes;
import jakarta.ws.rs.GET;
import jakarta.ws.rs.POST;
import jakarta.ws.rs.Path;
import jakarta.ws.rs.Produces;
import java.util.List;
import org.eclipse.microprofile.openapi.annotations.Operation;
import org.eclipse.microprofile.openapi.annotations.media.Schema;

/** The signed-in brand's thresholds for alerts, and their dry run. */
@Path("thresholds")
@Produces("application/json")
@RequestScoped
@Allowed(Role.BRAND_ADMIN)
public class ThresholdsResource {
    @AcceptsFieldsOf(ThresholdValues.class)
    public record ThresholdValues(
            @Schema(description = "From which a code is on the list; 10 up to amberPoints")
            int alertPoints,

            @Schema(description = "From which consumers can be warned; 50 to 200")
            int amberPoints,

            @Schema(description = "Whether only a person's mark turns a page red")
            boolean redByHand,

            @Schema(description = "Items of a lot that were checked outside the territory; 1 to 1000")
            int divertedItems,

            @Schema(description = "Their least share; 1 to 80")
            int divertedPercent) {
        static ThresholdValues of(AlertThresholds saved) {
            return new ThresholdValues(
                    saved.alertPoints(),
                    saved.amberPoints(),
                    saved.redByHand(),
                    saved.divertedItems(),
                    saved.divertedPercent());
        }

        AlertThresholds valid() {
            AlertThresholds thresholds =
                    new AlertThresholds(alertPoints, amberPoints, redByHand, divertedItems, divertedPercent);
            if (!thresholds.faults().isEmpty()) {
                String field = thresholds.faults().getFirst();
                throw RequestValidation.refuse(
                        "FIELD_FORM",
                        "The field \"" + field + "\" is out of range. "
                                + Texts.in(Language.ENGLISH).say("thresholds.range." + field));
            }
            return thresholds;
        }
    }

    @Schema(description = "What the last twelve months would have raised")
    public record ThresholdTrial(
            @Schema(description = "Released or sold so far") long items,
            long checkedItems,

            @Schema(description = "Codes on the list; amber and red ones are among them")
            long alerts,

            long amber,
            long red,
            long divertedLots,

            @Schema(description = "The alertPoints that at most one in a hundred items reached")
            int suggestedPoints,

            @Schema(description = "The 20 codes with the most points")
            List<ScoredCode> highest) {}

    public record ScoredCode(
            String batch,
            int item,
            int checks,
            long points,
            @Schema(description = "ALERT, AMBER or RED") String level) {}

    @Inject
    private AlertThresholdService alertThresholdService;

    @GET
    @Allowed({Role.BRAND_ADMIN, Role.BRAND_USER, Role.AUDITOR})
    @Operation(operationId = "getThresholds", summary = "Read the thresholds of alerts")
    public ThresholdValues read() {
        return ThresholdValues.of(alertThresholdService.read());
    }

    @POST
    @Consumes("application/json")
    @Operation(operationId = "setThresholds", summary = "Save the thresholds of alerts", description = """
            The points for an alert range from 10 to those for amber, and these from 50 to 200. Diversion takes 1 to \
            1,000 items and 1 to 80 percent. A change applies to each code from its next check.\
            """)
    public ThresholdValues save(ThresholdValues values) {
        alertThresholdService.save(values.valid());
        return values;
    }

    @POST
    @Path("dry-runs")
    @Consumes("application/json")
    @Operation(operationId = "tryThresholds", summary = "Try thresholds on the brand's own checks")
    public ThresholdTrial dryRun(ThresholdValues values) {
        ThresholdDryRun run = alertThresholdService.dryRun(values.valid());
        return new ThresholdTrial(
                run.items(),
                run.checkedItems(),
                run.alerts(),
                run.amber(),
                run.red(),
                run.divertedLots(),
                run.suggestedPoints(),
                run.highest().stream()
                        .map(peak -> new ScoredCode(
                                peak.ref().value(),
                                peak.index(),
                                peak.checks(),
                                peak.wholePoints(),
                                peak.level().name()))
                        .toList());
    }
}
