package com.jitrace.app.web.console.partner;

import com.jitrace.app.governance.tier.PartnershipOfferService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.account.TeamService;
import com.jitrace.app.organisation.partner.PartnershipState;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.console.layout.PageAddress;
import com.jitrace.app.web.console.layout.Todo;
import com.jitrace.app.web.console.layout.TodoSource;
import com.jitrace.app.web.security.PageAccess;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The brands for which the organisation works: their offers, and leaving one. */
@Named
@RequestScoped
public class PartnershipsPage implements TodoSource {
    private String typed = "";
    private @Nullable List<PartnershipOfferService.Partnership> all;
    private @Nullable Boolean leading;

    private final PartnershipOfferService partnershipOfferService;
    private final TeamService teamService;
    private final PageAddress pageAddress;
    private final ConsolePageContext consolePageContext;

    @Inject
    PartnershipsPage(
            PartnershipOfferService partnershipOfferService,
            TeamService teamService,
            PageAddress pageAddress,
            ConsolePageContext consolePageContext) {
        this.partnershipOfferService = partnershipOfferService;
        this.teamService = teamService;
        this.pageAddress = pageAddress;
        this.consolePageContext = consolePageContext;
    }

    public List<PartnershipOfferService.Partnership> all() {
        if (all == null) {
            all = partnershipOfferService.all();
        }
        return all;
    }

    public boolean isLeading() {
        if (leading == null) {
            leading = teamService.mayLead();
        }
        return leading;
    }

    /** The name of the brand in the address, or "". */
    public String chosen() {
        return all().stream()
                .filter(one -> one.party().value().equals(pageAddress.text("partner")))
                .map(PartnershipOfferService.Partnership::brand)
                .findFirst()
                .orElse("");
    }

    public @Nullable String accept(String party) {
        return tell(partnershipOfferService.accept(new PartyId(party)), "partnership.accepted");
    }

    public @Nullable String leave() {
        return chosen().equalsIgnoreCase(typed.strip())
                ? tell(partnershipOfferService.leave(new PartyId(pageAddress.text("partner"))), "partnership.left")
                : consolePageContext.refuseAt("typed", consolePageContext.say("partnership.not-confirmed"));
    }

    private @Nullable String tell(boolean done, String key) {
        return done
                ? consolePageContext.go("brands", key)
                : consolePageContext.refuse(consolePageContext.say("partnership.over"));
    }

    @Override
    public List<Todo> forPerson(SignedInUser who) {
        String page = "/console/brands.xhtml";
        return PageAccess.allows(page, who)
                ? all().stream()
                        .filter(one -> one.state() == PartnershipState.OFFERED && isLeading())
                        .map(one -> new Todo(consolePageContext.say("partnership.answer", one.brand()), page))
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
