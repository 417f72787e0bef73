package com.jitrace.app.web.console.industry;

import com.jitrace.app.goods.catalogue.ProductPackFields;
import com.jitrace.app.goods.context.ElectronicLabelAddress;
import com.jitrace.app.goods.context.ElectronicLabelFinder;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Shows on other pages what packs add to the brand's products and lots. */
@Named
@RequestScoped
public class StoredPackValues {
    private final ElectronicLabelFinder electronicLabelFinder;
    private final ProductPackFields productPackFields;
    private final CurrentUser user;
    private final ConsolePageContext consolePageContext;

    @Inject
    StoredPackValues(
            ElectronicLabelFinder electronicLabelFinder,
            ProductPackFields productPackFields,
            CurrentUser user,
            ConsolePageContext consolePageContext) {
        this.electronicLabelFinder = electronicLabelFinder;
        this.productPackFields = productPackFields;
        this.user = user;
        this.consolePageContext = consolePageContext;
    }

    /** The product's electronic labels, newest first. */
    public List<ElectronicLabelFinder.Edition> electronicLabels(String gtin) {
        return electronicLabelFinder
                .find(
                        user.required().organisation(),
                        new ElectronicLabelAddress(gtin, ElectronicLabelAddress.Selector.PRODUCT, ""),
                        List.of())
                .all();
    }

    public String inOneLine(Map<String, String> values) {
        return productPackFields.labelled(values, consolePageContext.text().language()).stream()
                .map(one -> consolePageContext.say("packs.labelled", one.label(), one.value()))
                .collect(Collectors.joining(" · "));
    }
}
