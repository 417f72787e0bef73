package com.jitrace.app.web.console.customer;

import com.jitrace.app.governance.support.SupportSessionService;
import com.jitrace.app.organisation.account.SupportGrant;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.security.SupportAccessFilter;
import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.context.ExternalContext;
import jakarta.faces.context.FacesContext;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** Takes an operator into a brand's console, and says so on each page there. */
@Named
@RequestScoped
public class SupportAccessEntryBanner {
    private final SupportSessionService supportSessionService;
    private final ConsolePageContext consolePageContext;

    @Inject
    SupportAccessEntryBanner(SupportSessionService supportSessionService, ConsolePageContext consolePageContext) {
        this.supportSessionService = supportSessionService;
        this.consolePageContext = consolePageContext;
    }

    /** "" outside a brand's console. */
    public String text() {
        return request().getRequestMap().get(SupportAccessFilter.GRANT) instanceof SupportGrant grant
                ? consolePageContext.say("support.banner", grant.brandName(), consolePageContext.minute(grant.until()))
                : "";
    }

    /** "" if this brand grants no access. */
    public String grantOf(String brand) {
        return supportSessionService
                .grantOf(brand)
                .map(grant -> consolePageContext.say(
                        "support.in-force", grant.grantedBy(), consolePageContext.minute(grant.until())))
                .orElse("");
    }

    public @Nullable String enter(String brand) {
        RequestOrigin.requireRecentFactor();
        if (supportSessionService.grantOf(brand).isEmpty()) {
            return consolePageContext.refuse(consolePageContext.say("error.NO_SUPPORT_ACCESS.text"));
        }
        request().getSessionMap().put(SupportAccessFilter.BRAND, brand);
        return "/console/search.xhtml?faces-redirect=true";
    }

    private static ExternalContext request() {
        return FacesContext.getCurrentInstance().getExternalContext();
    }
}
