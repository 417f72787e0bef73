package com.jitrace.app.web.console.account;

import com.jitrace.app.organisation.factor.FactorPolicyService;
import com.jitrace.app.web.console.layout.ConsolePageContext;
import jakarta.enterprise.context.RequestScoped;
import jakarta.inject.Inject;
import jakarta.inject.Named;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Whether the organisation requires a second factor, and who has one. */
@Named
@RequestScoped
public class FactorRulePage {
    private @Nullable Set<String> having;

    private final FactorPolicyService factorPolicyService;
    private final ConsolePageContext consolePageContext;

    @Inject
    FactorRulePage(FactorPolicyService factorPolicyService, ConsolePageContext consolePageContext) {
        this.factorPolicyService = factorPolicyService;
        this.consolePageContext = consolePageContext;
    }

    public boolean isRequired() {
        return factorPolicyService.isRequired();
    }

    public boolean has(String accountId) {
        if (having == null) {
            having = factorPolicyService.protectedAccounts();
        }
        return having.contains(accountId);
    }

    public @Nullable String require(String required) {
        return factorPolicyService.require(Boolean.parseBoolean(required))
                ? consolePageContext.go("team", "factors.saved")
                : consolePageContext.refuse(consolePageContext.say("factors.own-first"));
    }
}
