package com.jitrace.app.organisation.factor;

import com.jitrace.app.organisation.account.AccountState;
import com.jitrace.app.organisation.account.Accounts;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.account.SignedIn;
import com.jitrace.app.organisation.credential.WrongTries;
import com.jitrace.app.organisation.key.Sealing;
import com.jitrace.app.organisation.session.Caller;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;
import org.hibernate.Session;

/** Takes a second factor: after the password, before a sensitive step, or a passkey instead of the password. */
@ApplicationScoped
public class ShowingFactors {
    static final String SEALED_AS = "app secret";

    @Inject
    private Assurances assurances;

    @Inject
    private SecurityLog log;

    private final UnitOfWork unitOfWork;
    private final Accounts accounts;
    private final WrongTries tries;
    private final Sealing sealing;
    private final Passkeys passkeys;

    @Inject
    ShowingFactors(UnitOfWork unitOfWork, Accounts accounts, WrongTries tries, Sealing sealing, Passkeys passkeys) {
        this.unitOfWork = unitOfWork;
        this.accounts = accounts;
        this.tries = tries;
        this.sealing = sealing;
        this.passkeys = passkeys;
    }

    /** The enabled account whose passkey gave this answer. */
    public Optional<SignedIn> signIn(String answer) {
        return unitOfWork
                .inControlDatabase(session -> passkeys.use(session, answer))
                .flatMap(passkey -> {
                    Optional<SignedIn> who =
                            accounts.standing(passkey.accountId()).map(AccountState::who);
                    who.ifPresent(person -> log.record(person, SecurityEvent.Kind.SIGN_IN, passkey.label()));
                    return who;
                });
    }

    /** Returns the key of a text when it is refused. */
    public Optional<String> passkey(String answer) {
        String own = unitOfWork.user().accountId();
        return settle(
                unitOfWork
                        .inControlDatabase(session -> passkeys.use(session, answer))
                        .filter(found -> found.accountId().equals(own)),
                "factors.passkey-refused");
    }

    /** The same for the code of an app or a recovery code. Tries count for the account from all nets together: the caller has the password. */
    public Optional<String> code(String typed) {
        String own = unitOfWork.user().accountId();
        String name = "factor " + own;
        if (tries.take(name, "") > 0) {
            return Optional.of("password.wait");
        }
        Optional<Factor> shown = unitOfWork.inControlDatabase(session -> Factor.of(session, own).stream()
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
                && AppCodes.step(sealing.open(SEALED_AS, factor.accountId(), factor.material()), code, unitOfWork.now())
                        .map(step -> factor.use(step, unitOfWork.now()))
                        .orElse(false);
    }

    private Optional<String> settle(Optional<Factor> shown, String refusal) {
        if (shown.isEmpty()) {
            log.record(unitOfWork.user(), SecurityEvent.Kind.FACTOR_REFUSED, "");
            return Optional.of(refusal);
        }
        log.record(
                unitOfWork.user(),
                shown.get().kind() == Factor.Kind.RECOVERY
                        ? SecurityEvent.Kind.RECOVERED
                        : SecurityEvent.Kind.FACTOR_SHOWN,
                shown.get().label());
        assurances.confirm(Caller.current().session());
        return Optional.empty();
    }
}
