package com.jitrace.app.web.console.partner;

import com.jitrace.app.governance.tier.SharingCodes;
import com.jitrace.app.web.console.layout.Here;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** Lets a partner read the codes of its goods in EPCIS, or stops that. */
@Named
@RequestScoped
public class CodeAccessForm {

    private final SharingCodes sharing;
    private final Here here;
    private final Shell shell;

    @Inject
    CodeAccessForm(SharingCodes sharing, Here here, Shell shell) {
        this.sharing = sharing;
        this.here = here;
        this.shell = shell;
    }

    public @Nullable String share(String party) {
        return tell(sharing.ask(party).isPresent(), "code-access.asked");
    }

    public @Nullable String stopSharing(String party) {
        return tell(sharing.stop(party), "partners.shown");
    }

    private @Nullable String tell(boolean known, String done) {
        return known ? shell.go(here.again(), done) : shell.refuse(shell.say("tiers.unknown"));
    }
}
