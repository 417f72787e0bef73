package com.jitrace.app.web.console.ownkey;

import com.jitrace.app.governance.ownkey.OwnKeyService;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.chain.entry.OwnKeyChainState;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Shows the brand's own key and passes on changes of it. The script own-key/page.js makes the key and fills the fields. */
@Named
@RequestScoped
public class OwnKeyPage {
    private @Nullable OwnKeyChainState key;

    private final OwnKeyService ownKeyService;
    private final ConsolePageContext consolePageContext;

    @Inject
    OwnKeyPage(OwnKeyService ownKeyService, ConsolePageContext consolePageContext) {
        this.ownKeyService = ownKeyService;
        this.consolePageContext = consolePageContext;
    }

    private OwnKeyChainState key() {
        if (key == null) {
            key = ownKeyService.current();
        }
        return key;
    }

    public PartyId brand() {
        return ownKeyService.brandParty();
    }

    public String publicKey() {
        return key().pub().orElse("");
    }

    public String nextKey() {
        return key().next().orElse("");
    }

    public String lapses() {
        return key().lapses().map(consolePageContext::minute).orElse("");
    }

    /** The script's texts, as JSON. */
    public String words() {
        Map<String, String> words = new HashMap<>(consolePageContext.text().startingWith("ownkey.script."));
        words.putAll(consolePageContext.text().startingWith("may."));
        return OwnKeySigningBean.json(words);
    }

    public @Nullable String use() {
        return tell(publicKey().isEmpty() ? "ownkey.sent" : "ownkey.sign-now", ownKeyService.use(offered()));
    }

    public @Nullable String reportLost() {
        return tell("ownkey.sent", ownKeyService.reportLost(Optional.of(offered())));
    }

    public @Nullable String giveUp() {
        return tell("ownkey.sign-now", ownKeyService.giveUp());
    }

    public @Nullable String veto() {
        return tell("ownkey.sign-now", ownKeyService.veto());
    }

    private OwnKeyService.OfferedKey offered() {
        return new OwnKeyService.OfferedKey(
                consolePageContext.parameter("publicKey"), consolePageContext.parameter("proof"));
    }

    private @Nullable String tell(String done, OwnKeyService.Outcome outcome) {
        return switch (outcome) {
            case OwnKeyService.Accepted accepted -> consolePageContext.go("ownkey", done);
            case OwnKeyService.NotChanged not ->
                consolePageContext.refuse(not.fault().in(consolePageContext.text()));
        };
    }
}
