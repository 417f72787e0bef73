package com.jitrace.app.web.console.customer;

import com.jitrace.app.governance.support.SupportSessionService;
import com.jitrace.app.organisation.account.SupportGrant;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.web.console.layout.Shell;
import com.jitrace.app.web.security.SupportFilter;
import jakarta.enterprise.context.RequestScoped;
import jakarta.faces.context.ExternalContext;
import jakarta.faces.context.FacesContext;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** Takes an operator into a brand's console, and says so on each page there. */
@Named
@RequestScoped
public class SupportBanner {
    private final SupportSessionService supportSessionService;
    private final Shell shell;

    @Inject
    SupportBanner(SupportSessionService supportSessionService, Shell shell) {
        this.supportSessionService = supportSessionService;
        this.shell = shell;
    }

    /** "" outside a brand's console. */
    public String text() {
        return request().getRequestMap().get(SupportFilter.GRANT) instanceof SupportGrant grant
                ? shell.say("support.banner", grant.brandName(), shell.minute(grant.until()))
                : "";
    }

    /** "" if this brand grants no access. */
    public String grantOf(String brand) {
        return supportSessionService
                .grantOf(brand)
                .map(grant -> shell.say("support.in-force", grant.grantedBy(), shell.minute(grant.until())))
                .orElse("");
    }

    public @Nullable String enter(String brand) {
        RequestOrigin.requireRecentFactor();
        if (supportSessionService.grantOf(brand).isEmpty()) {
            return shell.refuse(shell.say("error.NO_SUPPORT_ACCESS.text"));
        }
        request().getSessionMap().put(SupportFilter.BRAND, brand);
        return "/console/search.xhtml?faces-redirect=true";
    }

    private static ExternalContext request() {
        return FacesContext.getCurrentInstance().getExternalContext();
    }
}
