package com.jitrace.app.organisation.factor;

import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.session.Caller;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Takes a second factor: after the password, or before a sensitive step. */
@ApplicationScoped
public class ShowingFactors {
    private final UnitOfWork unitOfWork;
    private final Passkeys passkeys;
    private final Assurances assurances;
    private final SecurityLog log;
    private final FactorCodes codes;

    @Inject
    ShowingFactors(
            UnitOfWork unitOfWork, Passkeys passkeys, Assurances assurances, SecurityLog log, FactorCodes codes) {
        this.unitOfWork = unitOfWork;
        this.passkeys = passkeys;
        this.assurances = assurances;
        this.log = log;
        this.codes = codes;
    }

    /** Returns the key of a text when it is refused. */
    public Optional<String> passkey(String answer) {
        String own = unitOfWork.user().accountId();
        return settle(
                unitOfWork
                        .inControlDatabase(() -> passkeys.use(answer))
                        .filter(found -> found.accountId().equals(own)),
                "factors.passkey-refused");
    }

    /** The same for the code of an app or a recovery code. Tries count for the account from all nets together: the caller has the password. */
    public Optional<String> code(String typed) {
        return codes.takeTry() ? settle(codes.use(typed), "factors.code-wrong") : Optional.of("password.wait");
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
