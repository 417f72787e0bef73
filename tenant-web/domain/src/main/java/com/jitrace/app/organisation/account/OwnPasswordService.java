package com.jitrace.app.organisation.account;

import com.jitrace.app.organisation.credential.PasswordHasher;
import com.jitrace.app.organisation.credential.PasswordRule;
import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Lets users change their own password. */
@ApplicationScoped
public class OwnPasswordService {

    private final Databases databases;
    private final AccountService accountService;
    private final SecurityLog log;
    private final CurrentUser user;
    private final RandomGenerator random;
    private final AccountRepository accountRepository;

    @Inject
    OwnPasswordService(
            Databases databases,
            AccountService accountService,
            SecurityLog log,
            CurrentUser user,
            RandomGenerator random,
            AccountRepository accountRepository) {
        this.databases = databases;
        this.accountService = accountService;
        this.log = log;
        this.user = user;
        this.random = random;
        this.accountRepository = accountRepository;
    }

    /** Changes the password and ends every session of the account, including this one. Returns the key of a text when it is refused. */
    @Allowed({
        Role.OPERATOR,
        Role.BRAND_ADMIN,
        Role.BRAND_USER,
        Role.DISTRIBUTOR,
        Role.SUPPLIER,
        Role.CLERK,
        Role.AUDITOR,
        Role.SALESPERSON
    })
    public Optional<String> changePassword(String old, String wanted) {
        SignedInUser who = user.required();
        String login = accountService.login(who.accountId());
        Optional<String> fault = accountService.refusePassword(who, old).or(() -> PasswordRule.fault(wanted, login));
        if (fault.isPresent()) {
            return fault;
        }
        String hash = PasswordHasher.hash(wanted, random);
        databases.inControlTransaction(() -> {
            accountRepository.lock(who.accountId()).orElseThrow().newPassword(hash);
            return true;
        });
        accountService.changed(who.accountId());
        log.record(who, SecurityEvent.Kind.PASSWORD, "");
        return Optional.empty();
    }
}
