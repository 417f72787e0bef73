package com.jitrace.app.web.console.account;

import com.jitrace.app.exchange.epcis.reader.KeyCodeAccessService;
import com.jitrace.app.organisation.account.ApiKeyScope;
import com.jitrace.app.organisation.account.ApiKeyService;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** Lets an API key read the brand's codes in EPCIS, or stops that. */
@Named
@RequestScoped
public class KeyCodeAccessBean {
    private final KeyCodeAccessService keyCodeAccessService;
    private final CurrentUser user;
    private final ConsolePageContext consolePageContext;

    @Inject
    KeyCodeAccessBean(
            KeyCodeAccessService keyCodeAccessService, CurrentUser user, ConsolePageContext consolePageContext) {
        this.keyCodeAccessService = keyCodeAccessService;
        this.user = user;
        this.consolePageContext = consolePageContext;
    }

    public boolean isOfBrand() {
        return user.required().has(Role.BRAND_ADMIN);
    }

    /** Only for a brand's keys that can query EPCIS. */
    public boolean offers(ApiKeyService.Key key) {
        return isOfBrand()
                && (key.scopes().contains(ApiKeyScope.ALL) || key.scopes().contains(ApiKeyScope.EXCHANGE));
    }

    public boolean readsCodes(ApiKeyService.Key key) {
        return offers(key) && keyCodeAccessService.readsCodes(key.id());
    }

    public @Nullable String showCodes(String keyId) {
        return tell(keyCodeAccessService.ask(keyId).isPresent(), "code-access.asked");
    }

    public @Nullable String hideCodes(String keyId) {
        return tell(keyCodeAccessService.stop(keyId), "team.changed");
    }

    private @Nullable String tell(boolean known, String done) {
        return known
                ? consolePageContext.go("team", done)
                : consolePageContext.refuse(consolePageContext.say("keys.unknown"));
    }
}
