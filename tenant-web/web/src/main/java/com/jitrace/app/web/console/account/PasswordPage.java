package com.jitrace.app.web.console.account;

import com.jitrace.app.organisation.account.PasswordLinks;
import com.jitrace.app.web.console.layout.Shell;
import com.jitrace.app.web.security.address.AnonymousRateLimits;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** The page of a link for a lost password. */
@Named
@RequestScoped
public class PasswordPage extends LinkForm {
    private final PasswordLinks links;

    @Inject
    PasswordPage(PasswordLinks links, AnonymousRateLimits rateLimits, Shell shell) {
        super(rateLimits, shell);
        this.links = links;
    }

    /** The sign-in name for this link; "" when the link is invalid. */
    public String login() {
        return getToken().isEmpty() ? "" : links.login(getToken()).orElse("");
    }

    public @Nullable String choose() {
        return settle("password.changed");
    }

    @Override
    String use(String token, String password) {
        return links.choose(token, password) instanceof PasswordLinks.NotChosen not ? not.code() : "";
    }
}
