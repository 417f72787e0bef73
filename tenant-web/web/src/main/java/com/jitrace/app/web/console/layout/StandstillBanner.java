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
    private final Shell shell;

    @Inject
    StandstillBanner(ChainAvailability chainAvailability, Shell shell) {
        this.chainAvailability = chainAvailability;
        this.shell = shell;
    }

    /** "" while it certifies. */
    public String text() {
        return chainAvailability
                .standstill()
                .map(why -> shell.say("standstill.banner", shell.sentence(why)))
                .orElse("");
    }
}
