package com.jitrace.app.web.console.account;

import com.jitrace.app.web.console.layout.Shell;
import com.jitrace.app.web.security.address.AnonymousRateLimits;
import org.jspecify.annotations.Nullable;

/** A form for choosing a password, opened by a link that works once. Its user is not signed in. */
public abstract class PasswordLinkForm {
    private final AnonymousRateLimits rateLimits;
    private final Shell shell;
    private String password = "";

    PasswordLinkForm(AnonymousRateLimits rateLimits, Shell shell) {
        this.rateLimits = rateLimits;
        this.shell = shell;
    }

    /** Key of the text about a fault in the password or the link, or "". */
    abstract String use(String token, String password);

    /** Goes to the sign-in page with a message, or stays with the fault. Clients from an address prefix with many attempts must wait. */
    @Nullable
    String settle(String done) {
        long wait = rateLimits.useLink(shell.address());
        if (wait > 0) {
            return shell.refuse(shell.say("apply.wait", wait));
        }
        String wrong = use(getToken(), password);
        return wrong.isEmpty() ? shell.go("signin", done) : shell.refuse(shell.say(wrong));
    }

    /** Read from the request itself, from the link or the form: whether the page has the form depends on it before Faces reads any field. */
    public String getToken() {
        return shell.parameter("token");
    }

    public String getPassword() {
        return "";
    }

    public void setPassword(@Nullable String password) {
        this.password = password == null ? "" : password;
    }
}
