package com.jitrace.app.organisation.factor;

import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.Optional;

/** Takes a second factor: after the password, or before a sensitive step. */
@ApplicationScoped
public class SecondFactorChallengeService {
    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final PasskeyVerifier passkeyVerifier;
    private final SessionAssuranceService sessionAssuranceService;
    private final SecurityLog log;
    private final SecondFactorCodes secondFactorCodes;

    @Inject
    SecondFactorChallengeService(
            UnitOfWork unitOfWork,
            Databases databases,
            PasskeyVerifier passkeyVerifier,
            SessionAssuranceService sessionAssuranceService,
            SecurityLog log,
            SecondFactorCodes secondFactorCodes) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.passkeyVerifier = passkeyVerifier;
        this.sessionAssuranceService = sessionAssuranceService;
        this.log = log;
        this.secondFactorCodes = secondFactorCodes;
    }

    /** Returns the key of a text when it is refused. */
    public Optional<String> passkey(String answer) {
        String own = unitOfWork.user().accountId();
        return settle(
                databases
                        .inControlTransaction(() -> passkeyVerifier.use(answer))
                        .filter(found -> found.accountId().equals(own)),
                "factors.passkey-refused");
    }

    /** The same for the code of an app or a recovery code. Tries count for the account from all nets together: the caller has the password. */
    public Optional<String> code(String typed) {
        return secondFactorCodes.takeTry()
                ? settle(secondFactorCodes.use(typed), "factors.code-wrong")
                : Optional.of("password.wait");
    }

    private Optional<String> settle(Optional<SecondFactor> shown, String refusal) {
        if (shown.isEmpty()) {
            log.record(unitOfWork.user(), SecurityEvent.Kind.FACTOR_REFUSED, "");
            return Optional.of(refusal);
        }
        log.record(
                unitOfWork.user(),
                shown.get().kind() == SecondFactor.Kind.RECOVERY
                        ? SecurityEvent.Kind.RECOVERED
                        : SecurityEvent.Kind.FACTOR_SHOWN,
                shown.get().label());
        sessionAssuranceService.confirm(RequestOrigin.current().session());
        return Optional.empty();
    }
}
