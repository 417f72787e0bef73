package com.jitrace.app.web.console.site;

import com.jitrace.app.organisation.account.Team;
import com.jitrace.app.organisation.site.StaffingSites;
import com.jitrace.app.web.console.layout.Here;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Gives a site its staff. */
@Named
@RequestScoped
public class SiteStaffForm {
    private final StaffingSites staffing;
    private final Here here;
    private final Shell shell;
    private String account = "";
    private @Nullable List<Team.Member> candidates;

    @Inject
    SiteStaffForm(StaffingSites staffing, Here here, Shell shell) {
        this.staffing = staffing;
        this.here = here;
        this.shell = shell;
    }

    public List<Team.Member> candidates() {
        if (candidates == null) {
            candidates = staffing.candidates();
        }
        return candidates;
    }

    public @Nullable String assign() {
        return !here.text("id").isEmpty() && staffing.assign(account, here.text("id"))
                ? shell.go("sites", "sites.staffed")
                : shell.refuseAt("account", shell.say("sites.staff-bad"));
    }

    public @Nullable String remove(String person) {
        return staffing.assign(person, "")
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
