package com.jitrace.app.web.console.partner;

import com.jitrace.app.supply.consent.SupplyConsent;
import com.jitrace.app.supply.consent.SupplyConsentService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Shows who supplies the brand's products to manufacturers or asks to, and takes its decisions. */
@Named
@RequestScoped
public class SupplyConsentList {
    private final SupplyConsentService consents;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private @Nullable List<SupplyConsentService.ListedConsent> rows;

    @Inject
    SupplyConsentList(SupplyConsentService consents, PageAddress pageAddress, ConsolePageContext consolePageContext) {
        this.consents = consents;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    public List<SupplyConsentService.ListedConsent> rows() {
        if (rows == null) {
            rows = consents.list(0, Integer.MAX_VALUE);
        }
        return rows;
    }

    public String state(SupplyConsentService.ListedConsent row) {
        return consolePageContext.say("supply-consent.state." + row.consent().getState());
    }

    /** The style of the state's tag. */
    public String look(SupplyConsentService.ListedConsent row) {
        return switch (row.consent().getState()) {
            case REQUESTED, UNCONFIRMED -> "waiting";
            case ALLOWED -> "final";
            case ENDED, VOIDED -> "gone";
        };
    }

    public boolean awaitsApproval(SupplyConsentService.ListedConsent row) {
        return row.approval().isPresent();
    }

    public boolean canBeAllowed(SupplyConsentService.ListedConsent row) {
        return !awaitsApproval(row) && row.consent().getState() != SupplyConsent.SupplyConsentState.ALLOWED;
    }

    public boolean canBeEnded(SupplyConsentService.ListedConsent row) {
        return !row.consent().getState().hasEnded();
    }

    public @Nullable String allowSupply(String id) {
        return tell(consents.askToAllow(id));
    }

    public @Nullable String voidSupply(String id) {
        return tell(consents.askToVoid(id));
    }

    public @Nullable String endSupply(String id) {
        return consents.end(id)
                ? consolePageContext.go(pageAddress.again(), "supply-consent.ended")
                : consolePageContext.refuse(consolePageContext.say("supply-consent.unknown"));
    }

    private @Nullable String tell(SupplyConsentService.Outcome outcome) {
        return switch (outcome) {
            case SupplyConsentService.Asked asked -> consolePageContext.go(pageAddress.again(), "code-access.asked");
            case SupplyConsentService.NotAsked not -> consolePageContext.refuse(consolePageContext.say(not.code()));
            case SupplyConsentService.Unknown unknown ->
                consolePageContext.refuse(consolePageContext.say("supply-consent.unknown"));
        };
    }
}
