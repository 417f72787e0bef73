package com.jitrace.app.web.console.partner;

import com.jitrace.app.governance.tier.PartnerLinkService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** Makes and shows the link for a partner's first account. */
@Named
@RequestScoped
public class PartnerLinkBean {
    private final PartnerLinkService links;
    private final ConsolePageContext consolePageContext;
    private String link = "";

    @Inject
    PartnerLinkBean(PartnerLinkService links, ConsolePageContext consolePageContext) {
        this.links = links;
        this.consolePageContext = consolePageContext;
    }

    public @Nullable String renew(String party) {
        return switch (links.renew(party)) {
            case PartnerLinkService.Linked linked -> {
                link = consolePageContext.site() + "/console/join.xhtml?token=" + linked.token();
                yield null;
            }
            case PartnerLinkService.NotLinked not ->
                consolePageContext.refuse(not.fault().in(consolePageContext.text()));
            case PartnerLinkService.NoLink none -> consolePageContext.refuse(consolePageContext.say("tiers.no-link"));
        };
    }

    /** Shown only in this answer. */
    public String link() {
        return link;
    }
}
