package com.jitrace.app.web.console.partner;

import com.jitrace.app.governance.tier.PartnerSignUpLinkService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** Makes and shows the link for a partner's first account. */
@Named
@RequestScoped
public class PartnerSignUpLinkBean {
    private final PartnerSignUpLinkService partnerSignUpLinkService;
    private final ConsolePageContext consolePageContext;
    private String link = "";

    @Inject
    PartnerSignUpLinkBean(PartnerSignUpLinkService partnerSignUpLinkService, ConsolePageContext consolePageContext) {
        this.partnerSignUpLinkService = partnerSignUpLinkService;
        this.consolePageContext = consolePageContext;
    }

    public @Nullable String renew(String party) {
        return switch (partnerSignUpLinkService.renew(new PartyId(party))) {
            case PartnerSignUpLinkService.Linked linked -> {
                link = consolePageContext.site() + SecretLinkPurpose.INVITATION.address(linked.token());
                yield null;
            }
            case PartnerSignUpLinkService.NotLinked not ->
                consolePageContext.refuse(not.fault().in(consolePageContext.text()));
            case PartnerSignUpLinkService.NoLink none ->
                consolePageContext.refuse(consolePageContext.say("tiers.no-link"));
        };
    }

    /** Shown only in this answer. */
    public String link() {
        return link;
    }
}
