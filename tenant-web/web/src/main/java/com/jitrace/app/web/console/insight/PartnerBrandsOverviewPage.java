package com.jitrace.app.web.console.insight;

import com.jitrace.app.insight.stock.ReceivedAuthorisationService;
import com.jitrace.app.supply.receiving.GateFeedbackService;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a partner learns from its brands: what it may do, and what their gates decided. */
@Named
@RequestScoped
public class PartnerBrandsOverviewPage {
    private final ReceivedAuthorisationService receivedAuthorisationService;
    private final GateFeedbackService gateFeedbackService;
    private @Nullable List<ReceivedAuthorisationService.Right> rights;
    private @Nullable List<GateFeedbackService.GateAnswer> answers;

    @Inject
    PartnerBrandsOverviewPage(
            ReceivedAuthorisationService receivedAuthorisationService, GateFeedbackService gateFeedbackService) {
        this.receivedAuthorisationService = receivedAuthorisationService;
        this.gateFeedbackService = gateFeedbackService;
    }

    public List<ReceivedAuthorisationService.Right> rights(String party) {
        if (rights == null) {
            rights = receivedAuthorisationService.all();
        }
        return rights.stream()
                .filter(right -> right.authorisation().toParty().value().equals(party))
                .toList();
    }

    public List<GateFeedbackService.GateAnswer> answers() {
        if (answers == null) {
            answers = gateFeedbackService.newest();
        }
        return answers;
    }
}
