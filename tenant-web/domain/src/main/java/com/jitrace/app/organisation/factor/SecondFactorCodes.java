package com.jitrace.app.organisation.factor;

import com.jitrace.app.organisation.credential.SecretTokens;
import com.jitrace.app.organisation.credential.SignInThrottle;
import com.jitrace.app.organisation.key.SecretSealer;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Makes and checks the second factors that are typed: the codes of apps, and recovery codes. */
@ApplicationScoped
class SecondFactorCodes {
    private static final String SEALED_AS = "app secret";

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final SecretSealer secretSealer;
    private final SignInThrottle signInThrottle;
    private final RandomGenerator random;
    private final SecondFactorRepository secondFactorRepository;
    private final RecoveryCodes recoveryCodes;

    @Inject
    SecondFactorCodes(
            UnitOfWork unitOfWork,
            Databases databases,
            SecretSealer secretSealer,
            SignInThrottle signInThrottle,
            RandomGenerator random,
            SecondFactorRepository secondFactorRepository,
            RecoveryCodes recoveryCodes) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.secretSealer = secretSealer;
        this.signInThrottle = signInThrottle;
        this.random = random;
        this.secondFactorRepository = secondFactorRepository;
        this.recoveryCodes = recoveryCodes;
    }

    String newAppSecret() {
        return TotpCodes.newSecret(random);
    }

    /** An app for the signed-in person, not stored yet; empty when the code does not show that the app has the secret. */
    Optional<SecondFactor> newApp(String label, String secret, String code) {
        String own = unitOfWork.user().accountId();
        Optional<Long> step = TotpCodes.isSecret(secret)
                ? TotpCodes.step(secret, RecoveryCodes.tidy(code), unitOfWork.now())
                : Optional.empty();
        if (step.isEmpty()) {
            return Optional.empty();
        }
        SecondFactor app = new SecondFactor(
                SecretTokens.sha256(own + " app " + secret),
                own,
                SecondFactor.Kind.APP,
                label.strip(),
                secretSealer.seal(SEALED_AS, own, secret));
        app.use(step.get(), unitOfWork.now());
        return Optional.of(app);
    }

    /** Replaces the signed-in person's recovery codes; the new ones cannot be shown again. */
    List<String> renewRecoveryCodes() {
        return recoveryCodes.renew(unitOfWork.user().accountId(), random);
    }

    /** Counts a try of the signed-in person; false when it comes too soon after wrong ones. */
    boolean takeTry() {
        return signInThrottle.take(triesName(), "") == 0;
    }

    /** The signed-in person's factor that has this code, which then counts no more; call {@link #takeTry} first. */
    Optional<SecondFactor> use(String typed) {
        String own = unitOfWork.user().accountId();
        Optional<SecondFactor> shown =
                databases.inControlTransaction(() -> secondFactorRepository.ofAccount(own).stream()
                        .filter(one -> use(one, RecoveryCodes.tidy(typed)))
                        .findFirst());
        shown.ifPresent(one -> signInThrottle.forgive(triesName(), ""));
        return shown;
    }

    private String triesName() {
        return "factor " + unitOfWork.user().accountId();
    }

    private boolean use(SecondFactor factor, String code) {
        if (factor.kind() == SecondFactor.Kind.RECOVERY
                && factor.id().equals(RecoveryCodes.id(factor.accountId(), code))) {
            secondFactorRepository.delete(factor);
            return true;
        }
        return factor.kind() == SecondFactor.Kind.APP
                && TotpCodes.step(
                                secretSealer.open(SEALED_AS, factor.accountId(), factor.material()),
                                code,
                                unitOfWork.now())
                        .map(step -> factor.use(step, unitOfWork.now()))
                        .orElse(false);
    }
}
