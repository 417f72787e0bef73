package com.jitrace.demo;

import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.ApiKeyIssuer;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.account.UserActionChannel;
import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Base64;
import java.util.Set;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/** Opens the demo's accounts and API keys, lists them in the demo's file, and lets work run in their names. */
@ApplicationScoped
class DemoAccounts {
    private final AccountService accountService;
    private final ApiKeyIssuer apiKeyIssuer;
    private final CurrentUser user;
    private final RandomGenerator random;

    @Inject
    DemoAccounts(AccountService accountService, ApiKeyIssuer apiKeyIssuer, CurrentUser user, RandomGenerator random) {
        this.accountService = accountService;
        this.apiKeyIssuer = apiKeyIssuer;
        this.user = user;
        this.random = random;
    }

    void open(DemoFile demo, OrganisationId organisation, String role, Set<Role> roles) {
        String login = role + "@demo";
        if (demo.signIn(role).isEmpty()) {
            byte[] secret = new byte[12];
            random.nextBytes(secret);
            demo.signIns.add(new DemoFile.SignIn(
                    role, login, Base64.getUrlEncoder().withoutPadding().encodeToString(secret)));
            demo.write();
        } else if (accountService.byLogin(login).isPresent()) {
            return;
        }
        accountService.open(
                organisation,
                login,
                "Demo " + role,
                demo.signIn(role).orElseThrow().password(),
                roles);
    }

    void issueKeys(DemoFile demo) {
        for (DemoFile.SignIn signIn : demo.signIns) {
            if (demo.keys.stream().noneMatch(key -> key.role().equals(signIn.role()))
                    && accountService
                            .byLogin(signIn.user())
                            .filter(who -> !who.has(Role.SALESPERSON))
                            .isPresent()) {
                demo.keys.add(new DemoFile.Key(
                        signIn.role(), apiKeyIssuer.issue(signIn.user(), "demo", DemoDataSeeder.VALID)));
            }
        }
    }

    <T> T as(String login, Supplier<T> work) {
        SignedInUser actor = accountService.byLogin(login).orElseThrow();
        user.actAs(actor, UserActionChannel.ACCEPTED_JOB);
        return work.get();
    }
}
