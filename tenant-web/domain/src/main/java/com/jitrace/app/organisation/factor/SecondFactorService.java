package com.jitrace.app.organisation.factor;

import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.session.SecondFactorRequiredException;
import com.jitrace.app.organisation.tenancy.Databases;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Lets each signed-in person add and remove second factors. Each change needs a recent factor, the first one a recent sign-in. */
@ApplicationScoped
public class SecondFactorService {
    public sealed interface Change permits Changed, NotChanged {}

    /** @param recoveryCodes new ones, which cannot be shown again; empty when the old ones stay */
    public record Changed(List<String> recoveryCodes) implements Change {}

    /** @param code key of the text that says what to do */
    public record NotChanged(String code) implements Change {}

    private static final int DEVICES_MAX = 10;

    private final UnitOfWork unitOfWork;
    private final Databases databases;
    private final PasskeyVerifier passkeyVerifier;
    private final SessionAssuranceService sessionAssuranceService;
    private final SecurityLog log;
    private final SecondFactorCodes secondFactorCodes;
    private final SecondFactorPolicyQueries secondFactorPolicyQueries;
    private final SecondFactorRepository secondFactorRepository;

    @Inject
    SecondFactorService(
            UnitOfWork unitOfWork,
            Databases databases,
            PasskeyVerifier passkeyVerifier,
            SessionAssuranceService sessionAssuranceService,
            SecurityLog log,
            SecondFactorCodes secondFactorCodes,
            SecondFactorPolicyQueries secondFactorPolicyQueries,
            SecondFactorRepository secondFactorRepository) {
        this.unitOfWork = unitOfWork;
        this.databases = databases;
        this.passkeyVerifier = passkeyVerifier;
        this.sessionAssuranceService = sessionAssuranceService;
        this.log = log;
        this.secondFactorCodes = secondFactorCodes;
        this.secondFactorPolicyQueries = secondFactorPolicyQueries;
        this.secondFactorRepository = secondFactorRepository;
    }

    public List<SecondFactor> own() {
        return databases.inControlTransaction(
                () -> secondFactorRepository.ofAccount(unitOfWork.user().accountId()));
    }

    /** Passkeys and apps. */
    public static List<SecondFactor> devices(List<SecondFactor> all) {
        return all.stream()
                .filter(one -> one.kind() != SecondFactor.Kind.RECOVERY)
                .toList();
    }

    /** The secret to show for an app: the one shown before, so that a wrong code needs no new scan, or a new one. */
    public String appSecret(String shownBefore) {
        return TotpCodes.isSecret(shownBefore) ? shownBefore : secondFactorCodes.newAppSecret();
    }

    public Change addPasskey(String label, String answer) {
        return passkeyVerifier
                .made(answer, unitOfWork.user().accountId(), label.strip())
                .map(this::add)
                .orElseGet(() -> new NotChanged("factors.passkey-refused"));
    }

    /** @param code shows that the app has the secret */
    public Change addApp(String label, String secret, String code) {
        return secondFactorCodes
                .newApp(label, secret, code)
                .map(this::add)
                .orElseGet(() -> new NotChanged("factors.code-wrong"));
    }

    private Change add(SecondFactor factor) {
        if (factor.label().isEmpty() || factor.label().length() > SecondFactor.LABEL_CHARACTERS_MAX) {
            return new NotChanged("factors.label-bad");
        }
        return change(all -> {
            if (secondFactorRepository.find(factor.id()).isPresent()) {
                return new NotChanged("factors.known");
            }
            if (devices(all).size() >= DEVICES_MAX) {
                return new NotChanged("factors.too-many");
            }
            secondFactorRepository.insert(factor);
            databases.afterCommit(() ->
                    sessionAssuranceService.confirm(RequestOrigin.current().session()));
            return changed(
                    SecurityEvent.Kind.FACTOR_ADDED,
                    factor.label(),
                    all.isEmpty() ? secondFactorCodes.renewRecoveryCodes() : List.of());
        });
    }

    /** The recovery codes end with the last passkey or app. */
    public Change remove(String id) {
        return change(all -> {
            Optional<SecondFactor> found =
                    devices(all).stream().filter(one -> one.id().equals(id)).findFirst();
            boolean last = devices(all).size() == 1;
            if (found.isEmpty()) {
                return new NotChanged("factors.unknown");
            }
            if (last && secondFactorPolicyQueries.isRequired(unitOfWork.user())) {
                return new NotChanged("factors.last");
            }
            (last ? all : List.of(found.get())).forEach(secondFactorRepository::delete);
            return changed(SecurityEvent.Kind.FACTOR_REMOVED, found.get().label(), List.of());
        });
    }

    public Change renewRecoveryCodes() {
        return change(all -> all.isEmpty()
                ? new NotChanged("factors.own-first")
                : changed(SecurityEvent.Kind.RECOVERY_CODES, "", secondFactorCodes.renewRecoveryCodes()));
    }

    /** Whether the person must sign in again before a first factor is taken. */
    public boolean isSignInTooOld() {
        return own().isEmpty()
                && !sessionAssuranceService.isRecent(RequestOrigin.current().session());
    }

    private Change change(Function<List<SecondFactor>, Change> work) {
        SessionAssuranceService.Level level =
                sessionAssuranceService.read(RequestOrigin.current().session());
        if (level == SessionAssuranceService.Level.FEDERATED) {
            return new NotChanged("provider.decides");
        }
        if (level != SessionAssuranceService.Level.FULL && level != SessionAssuranceService.Level.MUST_ADD) {
            throw new SecondFactorRequiredException();
        }
        return isSignInTooOld()
                ? new NotChanged("factors.sign-in-again")
                : databases.inControlTransaction(() -> work.apply(
                        secondFactorRepository.ofAccount(unitOfWork.user().accountId())));
    }

    private Change changed(SecurityEvent.Kind kind, String subject, List<String> recoveryCodes) {
        databases.afterCommit(() -> log.record(unitOfWork.user(), kind, subject));
        return new Changed(recoveryCodes);
    }
}
