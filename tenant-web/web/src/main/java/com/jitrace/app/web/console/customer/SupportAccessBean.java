package com.jitrace.app.web.console.customer;

import com.jitrace.app.governance.support.SupportGrantService;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.web.console.form.SaveResultMessages;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** Lets a brand's administrator grant and end support access. */
@Named
@RequestScoped
public class SupportAccessBean {
    private int hours = 24;
    private final SupportGrantService supportGrantService;
    private final CurrentUser user;
    private final SaveResultMessages saveResultMessages;
    private final ConsolePageContext consolePageContext;

    @Inject
    SupportAccessBean(
            SupportGrantService supportGrantService,
            CurrentUser user,
            SaveResultMessages saveResultMessages,
            ConsolePageContext consolePageContext) {
        this.supportGrantService = supportGrantService;
        this.user = user;
        this.saveResultMessages = saveResultMessages;
        this.consolePageContext = consolePageContext;
    }

    public boolean isAdministrator() {
        return user.required().has(Role.BRAND_ADMIN);
    }

    /** "" without a grant. */
    public String inForce() {
        return supportGrantService
                .inForce()
                .map(grant -> consolePageContext.say(
                        "support.in-force", grant.grantedBy(), consolePageContext.minute(grant.until())))
                .orElse("");
    }

    public @Nullable String grant() {
        return saveResultMessages.tell("licence", "support.granted", supportGrantService.grant(hours));
    }

    public String end() {
        supportGrantService.end();
        return consolePageContext.go("licence", "support.ended");
    }

    public int getHours() {
        return hours;
    }

    public void setHours(int hours) {
        this.hours = hours;
    }
}
