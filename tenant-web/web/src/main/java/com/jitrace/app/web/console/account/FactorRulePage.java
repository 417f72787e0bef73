package com.jitrace.app.web.console.account;

import com.jitrace.app.organisation.factor.FactorPolicyService;
import com.jitrace.app.web.console.layout.Shell;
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
    private final Shell shell;

    @Inject
    FactorRulePage(FactorPolicyService factorPolicyService, Shell shell) {
        this.factorPolicyService = factorPolicyService;
        this.shell = shell;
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
                ? shell.go("team", "factors.saved")
                : shell.refuse(shell.say("factors.own-first"));
    }
}
