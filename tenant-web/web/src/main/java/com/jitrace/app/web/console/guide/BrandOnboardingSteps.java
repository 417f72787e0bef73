package com.jitrace.app.web.console.guide;

import com.jitrace.app.insight.stock.GoodsNameQueries;
import com.jitrace.app.insight.stock.ProductListQueries;
import com.jitrace.app.organisation.approval.SoleApprovalService;
import com.jitrace.app.web.console.layout.Navigation;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a new brand does first, until it has done it. */
@Named
@RequestScoped
public class BrandOnboardingSteps {
    /** @param name label, colleague or partner */
    public record FirstStep(String name, boolean done, String address) {}

    private @Nullable List<FirstStep> steps;
    private final ProductListQueries productListQueries;
    private final GoodsNameQueries goodsNameQueries;
    private final Navigation navigation;
    private final GuidedStartPage guidedStartPage;
    private final SoleApprovalService soleApprovalService;

    @Inject
    BrandOnboardingSteps(
            ProductListQueries productListQueries,
            GoodsNameQueries goodsNameQueries,
            Navigation navigation,
            GuidedStartPage guidedStartPage,
            SoleApprovalService soleApprovalService) {
        this.productListQueries = productListQueries;
        this.goodsNameQueries = goodsNameQueries;
        this.navigation = navigation;
        this.guidedStartPage = guidedStartPage;
        this.soleApprovalService = soleApprovalService;
    }

    /** None for other organisations, and when all are done. */
    public List<FirstStep> steps() {
        if (steps == null) {
            List<FirstStep> all = navigation.allows("start") ? ofBrand() : List.of();
            steps = all.stream().allMatch(FirstStep::done) ? List.of() : all;
        }
        return steps;
    }

    private List<FirstStep> ofBrand() {
        // a brand that has ordered codes without the guide knows its way
        long orders = productListQueries.orderCount();
        boolean labelled =
                orders > 1 || (orders == 1 && !guidedStartPage.isAt("LABELS") && !guidedStartPage.isAt("RELEASE"));
        FirstStep label = new FirstStep("label", labelled, "/console/start.xhtml");
        return !navigation.allows("brand")
                ? List.of(label)
                : List.of(
                        label,
                        new FirstStep("colleague", !soleApprovalService.isAlone(), "/console/team.xhtml"),
                        new FirstStep(
                                "partner",
                                goodsNameQueries.parties().size()
                                        > goodsNameQueries.ownParties().size(),
                                "/console/partners.xhtml?open=admit"));
    }
}
