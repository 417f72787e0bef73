package com.jitrace.app.web.console.account;

import com.jitrace.app.organisation.factor.SecondFactorPolicyService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Whether the organisation requires a second factor, and who has one. */
@Named
@RequestScoped
public class SecondFactorPolicyPage {
    private @Nullable Set<String> having;

    private final SecondFactorPolicyService secondFactorPolicyService;
    private final ConsolePageContext consolePageContext;

    @Inject
    SecondFactorPolicyPage(SecondFactorPolicyService secondFactorPolicyService, ConsolePageContext consolePageContext) {
        this.secondFactorPolicyService = secondFactorPolicyService;
        this.consolePageContext = consolePageContext;
    }

    public boolean isRequired() {
        return secondFactorPolicyService.isRequired();
    }

    public boolean has(String accountId) {
        if (having == null) {
            having = secondFactorPolicyService.protectedAccounts();
        }
        return having.contains(accountId);
    }

    public @Nullable String require(String required) {
        return secondFactorPolicyService.require(Boolean.parseBoolean(required))
                ? consolePageContext.go("team", "factors.saved")
                : consolePageContext.refuse(consolePageContext.say("factors.own-first"));
    }
}
