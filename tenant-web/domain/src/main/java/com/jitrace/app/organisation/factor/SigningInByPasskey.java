package com.jitrace.app.organisation.factor;

import com.jitrace.app.organisation.account.AccountState;
import com.jitrace.app.organisation.account.Accounts;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Takes a passkey instead of name and password. */
@ApplicationScoped
public class SigningInByPasskey {
    private final Databases databases;
    private final Passkeys passkeys;
    private final Accounts accounts;
    private final SecurityLog log;

    @Inject
    SigningInByPasskey(Databases databases, Passkeys passkeys, Accounts accounts, SecurityLog log) {
        this.databases = databases;
        this.passkeys = passkeys;
        this.accounts = accounts;
        this.log = log;
    }

    /** The enabled account whose passkey gave this answer. */
    public Optional<SignedIn> signIn(String answer) {
        return databases.inControlTransaction(() -> passkeys.use(answer)).flatMap(passkey -> {
            Optional<SignedIn> who = accounts.standing(passkey.accountId()).map(AccountState::who);
            who.ifPresent(person -> log.record(person, SecurityEvent.Kind.SIGN_IN, passkey.label()));
            return who;
        });
    }
}
