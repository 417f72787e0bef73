package com.jitrace.app.web.console.account;

import com.jitrace.app.web.console.layout.ConsolePageContext;
import com.jitrace.app.web.security.address.AnonymousRateLimits;
import org.jspecify.annotations.Nullable;

/** A form for choosing a password, opened by a link that works once. Its user is not signed in. */
public abstract class PasswordLinkForm {
    private final AnonymousRateLimits rateLimits;
    private final ConsolePageContext consolePageContext;
    private String password = "";

    PasswordLinkForm(AnonymousRateLimits rateLimits, ConsolePageContext consolePageContext) {
        this.rateLimits = rateLimits;
        this.consolePageContext = consolePageContext;
    }

    /** Key of the text about a fault in the password or the link, or "". */
    abstract String use(String token, String password);

    /** Goes to the sign-in page with a message, or stays with the fault. Clients from an address prefix with many attempts must wait. */
    @Nullable
    String settle(String done) {
        long wait = rateLimits.useLink(consolePageContext.address());
        if (wait > 0) {
            return consolePageContext.refuse(consolePageContext.say("apply.wait", wait));
        }
        String wrong = use(getToken(), password);
        return wrong.isEmpty()
                ? consolePageContext.go("signin", done)
                : consolePageContext.refuse(consolePageContext.say(wrong));
    }

    /** Read from the request itself, from the link or the form: whether the page has the form depends on it before Faces reads any field. */
    public String getToken() {
        return consolePageContext.linkSecret();
    }

    public String getPassword() {
        return "";
    }

    public void setPassword(@Nullable String password) {
        this.password = password == null ? "" : password;
    }
}
