package com.jitrace.app.web.console.insight;

import com.jitrace.app.insight.stock.GrantedRightsService;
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
    private final GrantedRightsService grantedRightsService;
    private final GateFeedbackService gateFeedbackService;
    private @Nullable List<GrantedRightsService.Right> rights;
    private @Nullable List<GateFeedbackService.GateAnswer> answers;

    @Inject
    PartnerBrandsOverviewPage(GrantedRightsService grantedRightsService, GateFeedbackService gateFeedbackService) {
        this.grantedRightsService = grantedRightsService;
        this.gateFeedbackService = gateFeedbackService;
    }

    public List<GrantedRightsService.Right> rights(String party) {
        if (rights == null) {
            rights = grantedRightsService.all();
        }
        return rights.stream()
                .filter(right -> right.authorisation().toParty().equals(party))
                .toList();
    }

    public List<GateFeedbackService.GateAnswer> answers() {
        if (answers == null) {
            answers = gateFeedbackService.newest();
        }
        return answers;
    }
}
