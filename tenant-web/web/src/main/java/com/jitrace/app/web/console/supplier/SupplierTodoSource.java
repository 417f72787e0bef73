package com.jitrace.app.web.console.supplier;

import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.supply.purchasing.PartOrder;
import com.jitrace.app.supply.purchasing.PartOrderService;
import com.jitrace.app.supply.purchasing.PartReturnService;
import com.jitrace.app.supply.purchasing.SupplierRatingQueries;
import com.jitrace.app.supply.quality.QualityClaimAnswerService;
import com.jitrace.app.supply.quality.QualityClaimView;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.console.layout.TodoSource;
import jakarta.enterprise.context.Dependent;
import jakarta.inject.Inject;
import java.util.ArrayList;
import java.util.List;

/** Lists on a supplier's home page the claims, orders and returns of its manufacturers. */
@Dependent
class SupplierTodoSource implements TodoSource {
    private static final String DELIVERIES = "/console/deliveries.xhtml";

    private final PartOrderService partOrderService;
    private final QualityClaimAnswerService qualityClaimAnswerService;
    private final ReturnedPartsBean returns;
    private final SupplierRatingQueries supplierRatingQueries;
    private final ConsolePageContext consolePageContext;

    @Inject
    SupplierTodoSource(
            PartOrderService partOrderService,
            QualityClaimAnswerService qualityClaimAnswerService,
            ReturnedPartsBean returns,
            SupplierRatingQueries supplierRatingQueries,
            ConsolePageContext consolePageContext) {
        this.partOrderService = partOrderService;
        this.qualityClaimAnswerService = qualityClaimAnswerService;
        this.returns = returns;
        this.supplierRatingQueries = supplierRatingQueries;
        this.consolePageContext = consolePageContext;
    }

    @Override
    public List<Todo> forPerson(SignedInUser who) {
        List<Todo> all = new ArrayList<>();
        if (who.has(Role.SUPPLIER) || who.has(Role.BRAND_ADMIN) || who.has(Role.DISTRIBUTOR)) {
            qualityClaimAnswerService.all().stream()
                    .filter(QualityClaimView::awaitsAnswer)
                    .forEach(claim -> all.add(new Todo(
                            consolePageContext.say(
                                    "purchasing.home.claim",
                                    claim.partner(),
                                    claim.part(),
                                    claim.due().toString()),
                            "/console/claim.xhtml?id=" + claim.id(),
                            true)));
        }
        if (who.has(Role.SUPPLIER)) {
            add(
                    all,
                    "orders",
                    partOrderService.received().stream()
                            .filter(PartOrder::isOpen)
                            .count(),
                    DELIVERIES,
                    false);
            add(
                    all,
                    "returns",
                    returns.coming().stream()
                            .mapToLong(PartReturnService.Parcel::pieces)
                            .sum(),
                    DELIVERIES,
                    false);
            supplierRatingQueries
                    .newlyStopped()
                    .forEach(one -> all.add(new Todo(
                            consolePageContext.say(
                                    "purchasing.home.stopped", one.customer(), one.part(), one.held(), one.recalled()),
                            DELIVERIES)));
        }
        return all;
    }

    private void add(List<Todo> all, String what, long count, String link, boolean urgent) {
        if (count > 0) {
            all.add(new Todo(consolePageContext.say("purchasing.home." + what, count), link, urgent));
        }
    }
}
