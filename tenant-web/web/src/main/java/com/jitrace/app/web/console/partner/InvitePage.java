package com.jitrace.app.web.console.partner;

import com.jitrace.app.governance.InvitingPartners;
import com.jitrace.app.governance.ShowingPartners;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Part of the partners' page: proposes partners, and sets which of them can see each other. */
@Named
@RequestScoped
public class InvitePage {
    private final InvitingPartners inviting;
    private final ShowingPartners showing;

    private final Shell shell;
    private String name = "";
    private String login = "";
    private String trade = InvitingPartners.Trade.DISTRIBUTOR.name();
    private String reference = "";
    private String viewer = "";
    private List<String> others = List.of();
    private String link = "";

    @Inject
    InvitePage(InvitingPartners inviting, ShowingPartners showing, Shell shell) {
        this.inviting = inviting;
        this.showing = showing;

        this.shell = shell;
    }

    /** A proposed partner. */
    public record Row(String name, String state) {}

    /** The partners that one partner can see. */
    public record Sight(String name, String seen) {}

    public List<Row> requests() {
        return inviting.requests().stream()
                .map(w -> new Row(
                        w.partner(), shell.say("partners.request." + w.state().name())))
                .toList();
    }

    public List<Sight> sights() {
        return showing.allShown().entrySet().stream()
                .map(one -> new Sight(one.getKey(), String.join(", ", one.getValue())))
                .toList();
    }

    public @Nullable String inviteNew() {
        return told(inviting.inviteNew(name.trim(), login.trim(), InvitingPartners.Trade.valueOf(trade)));
    }

    public @Nullable String inviteKnown() {
        return told(inviting.inviteKnown(reference.trim()));
    }

    private @Nullable String told(InvitingPartners.Outcome outcome) {
        if (outcome instanceof InvitingPartners.Invited invited) {
            link = shell.site() + "/console/join.xhtml?token=" + invited.token();
            return null;
        }
        return outcome instanceof InvitingPartners.Asked asked
                ? shell.go("partners", "partners.asked", asked.name())
                : shell.refuse(shell.say(((InvitingPartners.NotInvited) outcome).code()));
    }

    /** The link for the new organisation's first account; shown only in this answer. */
    public String link() {
        return link;
    }

    public @Nullable String show() {
        return showing.show(viewer, Set.copyOf(others))
                ? shell.go("partners", "partners.shown")
                : shell.refuse(shell.say("partners.sees-bad"));
    }

    public String getName() {
        return name;
    }

    public void setName(@Nullable String name) {
        this.name = name == null ? "" : name;
    }

    public String getLogin() {
        return login;
    }

    public void setLogin(@Nullable String login) {
        this.login = login == null ? "" : login;
    }

    public String getReference() {
        return reference;
    }

    public void setReference(@Nullable String reference) {
        this.reference = reference == null ? "" : reference;
    }

    public String getViewer() {
        return viewer;
    }

    public void setViewer(@Nullable String viewer) {
        this.viewer = viewer == null ? "" : viewer;
    }

    public List<String> getOthers() {
        return others;
    }

    public void setOthers(List<String> others) {
        this.others = List.copyOf(others);
    }

    public String getTrade() {
        return trade;
    }

    public void setTrade(@Nullable String trade) {
        this.trade = trade == null ? "" : trade;
    }
}
