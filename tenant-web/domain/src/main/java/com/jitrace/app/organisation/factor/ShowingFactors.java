package com.jitrace.app.organisation.factor;

import com.jitrace.app.organisation.account.AccountState;
import com.jitrace.app.organisation.account.Accounts;
import com.jitrace.app.organisation.account.CurrentUser;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.credential.WrongTries;
import com.jitrace.app.organisation.key.Sealing;
import com.jitrace.app.organisation.session.Caller;
import com.jitrace.app.organisation.tenancy.Databases;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Clock;
import java.util.Optional;
import org.hibernate.Session;

/** Takes a second factor: after the password, before a sensitive step, or a passkey instead of the password. */
@ApplicationScoped
public class ShowingFactors {
    static final String SEALED_AS = "app secret";

    @Inject
    private Accounts accounts;

    @Inject
    private WrongTries tries;

    @Inject
    private Sealing sealing;

    @Inject
    private Clock clock;

    private final Databases databases;
    private final Passkeys passkeys;
    private final Assurances assurances;
    private final SecurityLog log;
    private final CurrentUser user;

    @Inject
    ShowingFactors(Databases databases, Passkeys passkeys, Assurances assurances, SecurityLog log, CurrentUser user) {
        this.databases = databases;
        this.passkeys = passkeys;
        this.assurances = assurances;
        this.log = log;
        this.user = user;
    }

    /** The enabled account whose passkey gave this answer. */
    public Optional<SignedIn> signIn(String answer) {
        return databases.control(session -> passkeys.use(session, answer)).flatMap(passkey -> {
            Optional<SignedIn> who = accounts.standing(passkey.accountId()).map(AccountState::who);
            who.ifPresent(person -> log.record(person, SecurityEvent.Kind.SIGN_IN, passkey.label()));
            return who;
        });
    }

    /** Returns the key of a text when it is refused. */
    public Optional<String> passkey(String answer) {
        String own = user.required().accountId();
        return settle(
                databases
                        .control(session -> passkeys.use(session, answer))
                        .filter(found -> found.accountId().equals(own)),
                "factors.passkey-refused");
    }

    /** The same for the code of an app or a recovery code. Tries count for the account from all nets together: the caller has the password. */
    public Optional<String> code(String typed) {
        String own = user.required().accountId();
        String name = "factor " + own;
        if (tries.take(name, "") > 0) {
            return Optional.of("password.wait");
        }
        Optional<Factor> shown = databases.control(session -> Factor.of(session, own).stream()
                .filter(one -> use(session, one, RecoveryCodes.tidy(typed)))
                .findFirst());
        shown.ifPresent(one -> tries.forgive(name, ""));
        return settle(shown, "factors.code-wrong");
    }

    private boolean use(Session session, Factor factor, String code) {
        if (factor.kind() == Factor.Kind.RECOVERY && factor.id().equals(RecoveryCodes.id(factor.accountId(), code))) {
            session.remove(factor);
            return true;
        }
        return factor.kind() == Factor.Kind.APP
                && AppCodes.step(sealing.open(SEALED_AS, factor.accountId(), factor.material()), code, clock.millis())
                        .map(step -> factor.use(step, clock.millis()))
                        .orElse(false);
    }

    private Optional<String> settle(Optional<Factor> shown, String refusal) {
        if (shown.isEmpty()) {
            log.record(user.required(), SecurityEvent.Kind.FACTOR_REFUSED, "");
            return Optional.of(refusal);
        }
        log.record(
                user.required(),
                shown.get().kind() == Factor.Kind.RECOVERY
                        ? SecurityEvent.Kind.RECOVERED
                        : SecurityEvent.Kind.FACTOR_SHOWN,
                shown.get().label());
        assurances.confirm(Caller.current().session());
        return Optional.empty();
    }
}
