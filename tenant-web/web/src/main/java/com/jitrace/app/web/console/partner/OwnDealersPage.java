package com.jitrace.app.web.console.partner;

import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.insight.salesperson.DealerAlert;
import com.jitrace.app.insight.salesperson.DealerTrade;
import com.jitrace.app.insight.salesperson.OwnDealerService;
import com.jitrace.app.web.console.insight.FilterOption;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A salesperson's page. */
@Named
@RequestScoped
public class OwnDealersPage {
    private static final int USUAL_DAYS = 365;
    private static final List<Integer> OTHER_DAYS = List.of(30, 90);

    private final OwnDealerService ownDealerService;
    private final ConsolePageContext consolePageContext;
    private final PageAddress pageAddress;
    private @Nullable DealerTrade trade;
    private @Nullable List<DealerAlert> alerts;

    @Inject
    OwnDealersPage(OwnDealerService ownDealerService, ConsolePageContext consolePageContext, PageAddress pageAddress) {
        this.pageAddress = pageAddress;
        this.ownDealerService = ownDealerService;
        this.consolePageContext = consolePageContext;
    }

    public DealerTrade trade() {
        if (trade == null) {
            trade = ownDealerService.trade(days(), new PartyId(pageAddress.text("dealer")));
        }
        return trade;
    }

    public int days() {
        return OTHER_DAYS.stream()
                .filter(days -> pageAddress.text("days").equals(days.toString()))
                .findFirst()
                .orElse(USUAL_DAYS);
    }

    public List<FilterOption> periods() {
        return OTHER_DAYS.stream()
                .map(days -> new FilterOption(days.toString(), consolePageContext.say("time.days", days)))
                .toList();
    }

    public List<FilterOption> choices() {
        return ownDealerService.dealers().stream()
                .map(dealer -> new FilterOption(dealer.party().value(), dealer.name()))
                .toList();
    }

    public List<DealerAlert> alerts() {
        if (alerts == null) {
            alerts = ownDealerService.alerts(consolePageContext.text());
        }
        return alerts;
    }
}
