package com.jitrace.app.organisation.account;

import com.jitrace.app.organisation.credential.PasswordRule;
import com.jitrace.app.organisation.credential.Passwords;
import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Lets users change their own password. */
@ApplicationScoped
public class OwnAccount {

    private final Databases databases;
    private final Accounts accounts;
    private final SecurityLog log;
    private final CurrentUser user;
    private final RandomGenerator random;
    private final AccountRepository accountRepository;

    @Inject
    OwnAccount(
            Databases databases,
            Accounts accounts,
            SecurityLog log,
            CurrentUser user,
            RandomGenerator random,
            AccountRepository accountRepository) {
        this.databases = databases;
        this.accounts = accounts;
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
        Role.AUDITOR
    })
    public Optional<String> changePassword(String old, String wanted) {
        SignedIn who = user.required();
        String login = accounts.login(who.accountId());
        Optional<String> fault = accounts.refusePassword(who, old).or(() -> PasswordRule.fault(wanted, login));
        if (fault.isPresent()) {
            return fault;
        }
        String hash = Passwords.hash(wanted, random);
        databases.inControlTransaction(() -> {
            accountRepository.lock(who.accountId()).orElseThrow().newPassword(hash);
            return true;
        });
        accounts.changed(who.accountId());
        log.record(who, SecurityEvent.Kind.PASSWORD, "");
        return Optional.empty();
    }
}
