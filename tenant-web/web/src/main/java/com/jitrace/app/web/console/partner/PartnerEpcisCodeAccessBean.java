package com.jitrace.app.web.console.partner;

import com.jitrace.app.governance.tier.PartnerCodeAccessService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** Lets a partner read the codes of its goods in EPCIS, or stops that. */
@Named
@RequestScoped
public class PartnerEpcisCodeAccessBean {

    private final PartnerCodeAccessService partnerCodeAccessService;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;

    @Inject
    PartnerEpcisCodeAccessBean(
            PartnerCodeAccessService partnerCodeAccessService,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.partnerCodeAccessService = partnerCodeAccessService;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    public @Nullable String share(String party) {
        return tell(partnerCodeAccessService.ask(new PartyId(party)).isPresent(), "code-access.asked");
    }

    public @Nullable String stopSharing(String party) {
        return tell(partnerCodeAccessService.stop(new PartyId(party)), "partners.shown");
    }

    private @Nullable String tell(boolean known, String done) {
        return known
                ? consolePageContext.go(pageAddress.again(), done)
                : consolePageContext.refuse(consolePageContext.say("tiers.unknown"));
    }
}
