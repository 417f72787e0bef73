package com.jitrace.app.web.console.layout;

import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import org.jspecify.annotations.Nullable;

/** The sign-in page. */
@Named
@RequestScoped
public class SignInPage {
    private final ConsolePageContext consolePageContext;
    private String name = "";
    private String password = "";

    @Inject
    SignInPage(ConsolePageContext consolePageContext) {
        this.consolePageContext = consolePageContext;
    }

    public @Nullable String enter() {
        return consolePageContext.signIn(name.trim(), password).orElse(null);
    }

    public @Nullable String passkey() {
        return consolePageContext.signInWithPasskey(consolePageContext.parameter("answer"));
    }

    public String getName() {
        return name;
    }

    public void setName(@Nullable String name) {
        this.name = name == null ? "" : name;
    }

    public String getPassword() {
        return "";
    }

    public void setPassword(@Nullable String password) {
        this.password = password == null ? "" : password;
    }
}
