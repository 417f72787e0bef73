package com.jitrace.app.organisation.factor;

import com.jitrace.app.organisation.account.AccountPermissions;
import com.jitrace.app.organisation.account.AccountService;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedInUser;
import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Takes a passkey instead of name and password. */
@ApplicationScoped
public class PasskeySignInService {
    private final Databases databases;
    private final PasskeyVerifier passkeyVerifier;
    private final AccountService accountService;
    private final SecurityLog log;

    @Inject
    PasskeySignInService(
            Databases databases, PasskeyVerifier passkeyVerifier, AccountService accountService, SecurityLog log) {
        this.databases = databases;
        this.passkeyVerifier = passkeyVerifier;
        this.accountService = accountService;
        this.log = log;
    }

    /** The enabled account whose passkey gave this answer. */
    public Optional<SignedInUser> signIn(String answer) {
        return databases.inControlTransaction(() -> passkeyVerifier.use(answer)).flatMap(passkey -> {
            Optional<SignedInUser> who =
                    accountService.standing(passkey.accountId()).map(AccountPermissions::who);
            who.ifPresent(person -> log.record(person, SecurityEvent.Kind.SIGN_IN, passkey.label()));
            return who;
        });
    }
}
