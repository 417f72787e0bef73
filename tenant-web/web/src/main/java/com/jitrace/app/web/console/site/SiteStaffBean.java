package com.jitrace.app.web.console.site;

import com.jitrace.app.organisation.account.TeamService;
import com.jitrace.app.organisation.site.SiteStaffService;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.console.layout.Shell;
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
    private final Shell shell;
    private String account = "";
    private @Nullable List<TeamService.Member> candidates;

    @Inject
    SiteStaffBean(SiteStaffService siteStaffService, PageAddress pageAddress, Shell shell) {
        this.siteStaffService = siteStaffService;
        this.pageAddress = pageAddress;
        this.shell = shell;
    }

    public List<TeamService.Member> candidates() {
        if (candidates == null) {
            candidates = siteStaffService.candidates();
        }
        return candidates;
    }

    public @Nullable String assign() {
        return !pageAddress.text("id").isEmpty() && siteStaffService.assign(account, pageAddress.text("id"))
                ? shell.go("sites", "sites.staffed")
                : shell.refuseAt("account", shell.say("sites.staff-bad"));
    }

    public @Nullable String remove(String person) {
        return siteStaffService.assign(person, "")
                ? shell.go("sites", "sites.unstaffed")
                : shell.refuse(shell.say("sites.staff-bad"));
    }

    public String getAccount() {
        return account;
    }

    public void setAccount(@Nullable String account) {
        this.account = account == null ? "" : account;
    }
}
