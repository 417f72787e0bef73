package com.jitrace.app.web.console.account;

import com.jitrace.app.organisation.factor.SecondFactorChallengeService;
import com.jitrace.app.organisation.factor.SessionAssuranceService;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Asks for the second factor, after the password or in a tab beside a sensitive step. */
@Named
@RequestScoped
public class SecondFactorChallengePage {
    private String code = "";
    private boolean done;

    private final SecondFactorChallengeService secondFactorChallengeService;
    private final SessionAssuranceService sessionAssuranceService;
    private final ConsolePageContext consolePageContext;

    @Inject
    SecondFactorChallengePage(
            SecondFactorChallengeService secondFactorChallengeService,
            SessionAssuranceService sessionAssuranceService,
            ConsolePageContext consolePageContext) {
        this.secondFactorChallengeService = secondFactorChallengeService;
        this.sessionAssuranceService = sessionAssuranceService;
        this.consolePageContext = consolePageContext;
    }

    public @Nullable String passkey() {
        return show(() -> secondFactorChallengeService.passkey(consolePageContext.parameter("answer")));
    }

    public @Nullable String enter() {
        return show(() -> secondFactorChallengeService.code(code));
    }

    private @Nullable String show(Supplier<Optional<String>> factor) {
        boolean signingIn = sessionAssuranceService.of(RequestOrigin.current().session())
                == SessionAssuranceService.Level.MUST_SHOW;
        Optional<String> refusal = factor.get();
        if (refusal.isPresent()) {
            return consolePageContext.refuse(consolePageContext.say(refusal.get()));
        }
        if (consolePageContext.parameter("then").equals("factors")) {
            return "/console/factors.xhtml?faces-redirect=true";
        }
        done = true;
        return signingIn ? consolePageContext.start() : null;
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
