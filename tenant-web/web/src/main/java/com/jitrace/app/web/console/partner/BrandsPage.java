package com.jitrace.app.web.console.partner;

import com.jitrace.app.governance.tier.WorkingForBrands;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.account.Team;
import com.jitrace.app.organisation.partner.PartnershipState;
import com.jitrace.app.web.console.layout.Here;
import com.jitrace.app.web.console.layout.Shell;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.console.layout.WorkWaiting;
import com.jitrace.app.web.security.PageAccess;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The brands for which the organisation works: their offers, and leaving one. */
@Named
@RequestScoped
public class BrandsPage implements WorkWaiting {
    private String typed = "";
    private @Nullable List<WorkingForBrands.Partnership> all;
    private @Nullable Boolean leading;

    private final WorkingForBrands working;
    private final Team team;
    private final Here here;
    private final Shell shell;

    @Inject
    BrandsPage(WorkingForBrands working, Team team, Here here, Shell shell) {
        this.working = working;
        this.team = team;
        this.here = here;
        this.shell = shell;
    }

    public List<WorkingForBrands.Partnership> all() {
        if (all == null) {
            all = working.all();
        }
        return all;
    }

    public boolean isLeading() {
        if (leading == null) {
            leading = team.mayLead();
        }
        return leading;
    }

    /** The name of the brand in the address, or "". */
    public String chosen() {
        return all().stream()
                .filter(one -> one.party().equals(here.text("partner")))
                .map(WorkingForBrands.Partnership::brand)
                .findFirst()
                .orElse("");
    }

    public @Nullable String accept(String party) {
        return tell(working.accept(party), "partnership.accepted");
    }

    public @Nullable String leave() {
        return chosen().equalsIgnoreCase(typed.strip())
                ? tell(working.leave(here.text("partner")), "partnership.left")
                : shell.refuseAt("typed", shell.say("partnership.not-confirmed"));
    }

    private @Nullable String tell(boolean done, String key) {
        return done ? shell.go("brands", key) : shell.refuse(shell.say("partnership.over"));
    }

    @Override
    public List<Todo> forPerson(SignedIn who) {
        String page = "/console/brands.xhtml";
        return PageAccess.allows(page, who)
                ? all().stream()
                        .filter(one -> one.state() == PartnershipState.OFFERED && isLeading())
                        .map(one -> new Todo(shell.say("partnership.answer", one.brand()), page))
                        .toList()
                : List.of();
    }

    public String getTyped() {
        return typed;
    }

    public void setTyped(@Nullable String typed) {
        this.typed = typed == null ? "" : typed;
    }
}
