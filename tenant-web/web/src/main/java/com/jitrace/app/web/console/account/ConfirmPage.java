package com.jitrace.app.web.console.account;

import com.jitrace.app.organisation.factor.Assurances;
import com.jitrace.app.organisation.factor.ShowingFactors;
import com.jitrace.app.organisation.session.Caller;
import com.jitrace.app.web.console.layout.Shell;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Asks for the second factor, after the password or in a tab beside a sensitive step. */
@Named
@RequestScoped
public class ConfirmPage {
    private String code = "";
    private boolean done;

    private final ShowingFactors showing;
    private final Assurances assurances;
    private final Shell shell;

    @Inject
    ConfirmPage(ShowingFactors showing, Assurances assurances, Shell shell) {
        this.showing = showing;
        this.assurances = assurances;
        this.shell = shell;
    }

    public @Nullable String passkey() {
        return show(() -> showing.passkey(shell.parameter("answer")));
    }

    public @Nullable String enter() {
        return show(() -> showing.code(code));
    }

    private @Nullable String show(Supplier<Optional<String>> factor) {
        boolean signingIn = assurances.of(Caller.current().session()) == Assurances.Level.MUST_SHOW;
        Optional<String> refusal = factor.get();
        if (refusal.isPresent()) {
            return shell.refuse(shell.say(refusal.get()));
        }
        if (shell.parameter("then").equals("factors")) {
            return "/console/factors.xhtml?faces-redirect=true";
        }
        done = true;
        return signingIn ? shell.start() : null;
    }

    public boolean isDone() {
        return done;
    }

    public String getCode() {
        return "";
    }

    public void setCode(@Nullable String code) {
        this.code = code == null ? "" : code;
    }
}
