package com.jitrace.app.web.console.partner;

import com.jitrace.app.governance.tier.PartnerLinkService;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** Makes and shows the link for a partner's first account. */
@Named
@RequestScoped
public class PartnerLinkBean {
    private final PartnerLinkService links;
    private final Shell shell;
    private String link = "";

    @Inject
    PartnerLinkBean(PartnerLinkService links, Shell shell) {
        this.links = links;
        this.shell = shell;
    }

    public @Nullable String renew(String party) {
        return switch (links.renew(party)) {
            case PartnerLinkService.Linked linked -> {
                link = shell.site() + "/console/join.xhtml?token=" + linked.token();
                yield null;
            }
            case PartnerLinkService.NotLinked not -> shell.refuse(not.fault().in(shell.text()));
            case PartnerLinkService.NoLink none -> shell.refuse(shell.say("tiers.no-link"));
        };
    }

    /** Shown only in this answer. */
    public String link() {
        return link;
    }
}
