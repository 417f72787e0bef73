package com.jitrace.app.web.console.guide;

import com.jitrace.app.supply.part.SupplierOnboardingService;
import com.jitrace.app.web.console.layout.Navigation;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** What a new supplier does first, until it has shipped parts. */
@Named
@RequestScoped
public class SupplierOnboardingSteps {
    private final SupplierOnboardingService supplierOnboardingService;
    private final Navigation navigation;
    private @Nullable List<BrandOnboardingSteps.FirstStep> steps;

    @Inject
    SupplierOnboardingSteps(SupplierOnboardingService supplierOnboardingService, Navigation navigation) {
        this.supplierOnboardingService = supplierOnboardingService;
        this.navigation = navigation;
    }

    public List<BrandOnboardingSteps.FirstStep> steps() {
        if (steps == null) {
            steps = navigation.allows("supplies") ? of(supplierOnboardingService.read()) : List.of();
        }
        return steps;
    }

    private static List<BrandOnboardingSteps.FirstStep> of(SupplierOnboardingService.SupplierProgress done) {
        return done.hasShipped() || !done.makesParts()
                ? List.of()
                : List.of(
                        new BrandOnboardingSteps.FirstStep(
                                "draw", done.hasDrawn(), "/console/supplies.xhtml?open=draw"),
                        new BrandOnboardingSteps.FirstStep(
                                "print", done.hasRegistered(), "/console/supplies.xhtml?open=list"),
                        new BrandOnboardingSteps.FirstStep(
                                "register", done.hasRegistered(), "/console/partrecords.xhtml"),
                        new BrandOnboardingSteps.FirstStep("ship", false, "/console/supplies.xhtml?open=ship"));
    }
}
