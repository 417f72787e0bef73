package com.jitrace.app.web.console.account;

import com.jitrace.app.organisation.account.PasswordLinkService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.security.address.AnonymousRateLimits;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** The form that asks for a link for a new password by mail; its answer is the same for every name. */
@Named
@RequestScoped
public class ForgotPasswordPage {
    private String name = "";
    private boolean asked;

    private final PasswordLinkService passwordLinkService;
    private final AnonymousRateLimits rateLimits;
    private final ConsolePageContext consolePageContext;

    @Inject
    ForgotPasswordPage(
            PasswordLinkService passwordLinkService,
            AnonymousRateLimits rateLimits,
            ConsolePageContext consolePageContext) {
        this.passwordLinkService = passwordLinkService;
        this.rateLimits = rateLimits;
        this.consolePageContext = consolePageContext;
    }

    public @Nullable String send() {
        long wait = rateLimits.useLink(consolePageContext.address());
        if (wait > 0) {
            return consolePageContext.refuse(consolePageContext.say("apply.wait", wait));
        }
        passwordLinkService.sendTo(name.strip());
        asked = true;
        return null;
    }

    public boolean isAsked() {
        return asked;
    }

    public String getName() {
        return name;
    }

    public void setName(@Nullable String name) {
        this.name = name == null ? "" : name;
    }
}
