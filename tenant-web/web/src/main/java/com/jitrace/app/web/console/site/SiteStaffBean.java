package com.jitrace.app.web.console.site;

import com.jitrace.app.organisation.account.TeamService;
import com.jitrace.app.organisation.site.SiteStaffService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Gives a site its staff. */
@Named
@RequestScoped
public class SiteStaffBean {
    private final SiteStaffService siteStaffService;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;
    private String account = "";
    private @Nullable List<TeamService.Member> candidates;

    @Inject
    SiteStaffBean(SiteStaffService siteStaffService, PageAddress pageAddress, ConsolePageContext consolePageContext) {
        this.siteStaffService = siteStaffService;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    public List<TeamService.Member> candidates() {
        if (candidates == null) {
            candidates = siteStaffService.candidates();
        }
        return candidates;
    }

    public @Nullable String assign() {
        return !pageAddress.text("id").isEmpty() && siteStaffService.assign(account, pageAddress.text("id"))
                ? consolePageContext.go("sites", "sites.staffed")
                : consolePageContext.refuseAt("account", consolePageContext.say("sites.staff-bad"));
    }

    public @Nullable String remove(String person) {
        return siteStaffService.assign(person, "")
                ? consolePageContext.go("sites", "sites.unstaffed")
                : consolePageContext.refuse(consolePageContext.say("sites.staff-bad"));
    }

    public String getAccount() {
        return account;
    }

    public void setAccount(@Nullable String account) {
        this.account = account == null ? "" : account;
    }
}
