package com.jitrace.app.web.console.account;

import com.jitrace.app.organisation.account.PasswordLinkService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.security.address.AnonymousRateLimits;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** The page of a link for a lost password. */
@Named
@RequestScoped
public class PasswordResetPage extends PasswordLinkForm {
    private final PasswordLinkService passwordLinkService;

    @Inject
    PasswordResetPage(
            PasswordLinkService passwordLinkService,
            AnonymousRateLimits rateLimits,
            ConsolePageContext consolePageContext) {
        super(rateLimits, consolePageContext);
        this.passwordLinkService = passwordLinkService;
    }

    /** The sign-in name for this link; "" when the link is invalid. */
    public String login() {
        return getToken().isEmpty() ? "" : passwordLinkService.login(getToken()).orElse("");
    }

    public @Nullable String choose() {
        return settle("password.changed");
    }

    @Override
    String use(String token, String password) {
        return passwordLinkService.choose(token, password) instanceof PasswordLinkService.NotChosen not
                ? not.code()
                : "";
    }
}
