package com.jitrace.app.web.console.catalogue;

import com.jitrace.app.insight.stock.KnownNames;
import com.jitrace.app.insight.stock.ListingProducts;
import com.jitrace.app.web.console.layout.Navigation;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The three things that a new brand does first, until it has done them. */
@Named
@RequestScoped
public class FirstSteps {
    /** @param name product, codes or partner */
    public record FirstStep(String name, boolean done, String address) {}

    private final ListingProducts products;
    private final KnownNames names;
    private final Navigation navigation;
    private @Nullable List<FirstStep> steps;

    @Inject
    FirstSteps(ListingProducts products, KnownNames names, Navigation navigation) {
        this.products = products;
        this.names = names;
        this.navigation = navigation;
    }

    /** None for other organisations, and when all are done. */
    public List<FirstStep> steps() {
        if (steps == null) {
            List<FirstStep> all = new ArrayList<>();
            if (navigation.allows("products")) {
                all.add(new FirstStep("product", products.productCount() > 0, "/console/product.xhtml"));
                all.add(new FirstStep("codes", products.orderCount() > 0, "/console/codes.xhtml?open=order"));
            }
            if (navigation.allows("products") && navigation.allows("partners")) {
                all.add(new FirstStep(
                        "partner",
                        names.parties().size() > names.ownParties().size(),
                        "/console/partners.xhtml?open=admit"));
            }
            steps = all.stream().allMatch(FirstStep::done) ? List.of() : all;
        }
        return steps;
    }
}
