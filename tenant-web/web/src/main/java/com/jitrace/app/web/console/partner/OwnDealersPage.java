package com.jitrace.app.web.console.partner;

import com.jitrace.app.insight.salesperson.DealerAlert;
import com.jitrace.app.insight.salesperson.OwnDealerService;
import com.jitrace.app.organisation.partner.PartnerDirectoryEntry;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A salesperson's page. */
@Named
@RequestScoped
public class OwnDealersPage {
    private final OwnDealerService ownDealerService;
    private final ConsolePageContext consolePageContext;
    private @Nullable List<PartnerDirectoryEntry> dealers;
    private @Nullable List<DealerAlert> alerts;

    @Inject
    OwnDealersPage(OwnDealerService ownDealerService, ConsolePageContext consolePageContext) {
        this.ownDealerService = ownDealerService;
        this.consolePageContext = consolePageContext;
    }

    public List<PartnerDirectoryEntry> dealers() {
        if (dealers == null) {
            dealers = ownDealerService.dealers();
        }
        return dealers;
    }

    public List<DealerAlert> alerts() {
        if (alerts == null) {
            alerts = ownDealerService.alerts(consolePageContext.text());
        }
        return alerts;
    }
}
