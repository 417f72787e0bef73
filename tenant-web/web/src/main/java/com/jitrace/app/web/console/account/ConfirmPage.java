package com.jitrace.app.web.console.account;

import com.jitrace.app.organisation.factor.FactorChallengeService;
import com.jitrace.app.organisation.factor.SessionAssuranceService;
import com.jitrace.app.organisation.session.RequestOrigin;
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

    private final FactorChallengeService factorChallengeService;
    private final SessionAssuranceService sessionAssuranceService;
    private final Shell shell;

    @Inject
    ConfirmPage(
            FactorChallengeService factorChallengeService,
            SessionAssuranceService sessionAssuranceService,
            Shell shell) {
        this.factorChallengeService = factorChallengeService;
        this.sessionAssuranceService = sessionAssuranceService;
        this.shell = shell;
    }

    public @Nullable String passkey() {
        return show(() -> factorChallengeService.passkey(shell.parameter("answer")));
    }

    public @Nullable String enter() {
        return show(() -> factorChallengeService.code(code));
    }

    private @Nullable String show(Supplier<Optional<String>> factor) {
        boolean signingIn = sessionAssuranceService.of(RequestOrigin.current().session())
                == SessionAssuranceService.Level.MUST_SHOW;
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
