package com.jitrace.app.web.console.layout;

import com.jitrace.app.sync.chainstatus.ChainAvailability;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;

/** The message on every page while the network certifies no blocks. */
@Named
@RequestScoped
public class StandstillBanner {
    private final ChainAvailability chainAvailability;
    private final ConsolePageContext consolePageContext;

    @Inject
    StandstillBanner(ChainAvailability chainAvailability, ConsolePageContext consolePageContext) {
        this.chainAvailability = chainAvailability;
        this.consolePageContext = consolePageContext;
    }

    /** "" while it certifies. */
    public String text() {
        return chainAvailability
                .standstill()
                .map(why -> consolePageContext.say("standstill.banner", consolePageContext.sentence(why)))
                .orElse("");
    }
}
