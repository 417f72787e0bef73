package com.jitrace.app.organisation.factor;

import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.session.Caller;
import com.jitrace.app.organisation.session.FactorDue;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Lets each signed-in person add and remove second factors. Each change needs a recent factor, the first one a recent sign-in. */
@ApplicationScoped
public class ManagingFactors {
    public sealed interface Change permits Changed, NotChanged {}

    /** @param recoveryCodes new ones, which cannot be shown again; empty when the old ones stay */
    public record Changed(List<String> recoveryCodes) implements Change {}

    /** @param code key of the text that says what to do */
    public record NotChanged(String code) implements Change {}

    private static final int DEVICES_MAX = 10;

    private final UnitOfWork unitOfWork;
    private final Passkeys passkeys;
    private final Assurances assurances;
    private final SecurityLog log;
    private final FactorCodes codes;
    private final FactorQueries factorQueries;
    private final FactorRepository factorRepository;

    @Inject
    ManagingFactors(
            UnitOfWork unitOfWork,
            Passkeys passkeys,
            Assurances assurances,
            SecurityLog log,
            FactorCodes codes,
            FactorQueries factorQueries,
            FactorRepository factorRepository) {
        this.unitOfWork = unitOfWork;
        this.passkeys = passkeys;
        this.assurances = assurances;
        this.log = log;
        this.codes = codes;
        this.factorQueries = factorQueries;
        this.factorRepository = factorRepository;
    }

    public List<Factor> own() {
        return unitOfWork.inControlDatabase(
                () -> factorRepository.ofAccount(unitOfWork.user().accountId()));
    }

    /** Passkeys and apps. */
    public static List<Factor> devices(List<Factor> all) {
        return all.stream().filter(one -> one.kind() != Factor.Kind.RECOVERY).toList();
    }

    /** The secret to show for an app: the one shown before, so that a wrong code needs no new scan, or a new one. */
    public String appSecret(String shownBefore) {
        return AppCodes.isSecret(shownBefore) ? shownBefore : codes.newAppSecret();
    }

    public Change addPasskey(String label, String answer) {
        return passkeys.made(answer, unitOfWork.user().accountId(), label.strip())
                .map(this::add)
                .orElseGet(() -> new NotChanged("factors.passkey-refused"));
    }

    /** @param code shows that the app has the secret */
    public Change addApp(String label, String secret, String code) {
        return codes.newApp(label, secret, code).map(this::add).orElseGet(() -> new NotChanged("factors.code-wrong"));
    }

    private Change add(Factor factor) {
        if (factor.label().isEmpty() || factor.label().length() > Factor.LABEL_CHARACTERS_MAX) {
            return new NotChanged("factors.label-bad");
        }
        return change(all -> {
            if (factorRepository.find(factor.id()).isPresent()) {
                return new NotChanged("factors.known");
            }
            if (devices(all).size() >= DEVICES_MAX) {
                return new NotChanged("factors.too-many");
            }
            factorRepository.insert(factor);
            unitOfWork.afterCommit(() -> assurances.confirm(Caller.current().session()));
            return changed(
                    SecurityEvent.Kind.FACTOR_ADDED,
                    factor.label(),
                    all.isEmpty() ? codes.renewRecoveryCodes() : List.of());
        });
    }

    /** The recovery codes end with the last passkey or app. */
    public Change remove(String id) {
        return change(all -> {
            Optional<Factor> found =
                    devices(all).stream().filter(one -> one.id().equals(id)).findFirst();
            boolean last = devices(all).size() == 1;
            if (found.isEmpty()) {
                return new NotChanged("factors.unknown");
            }
            if (last && factorQueries.isRequired(unitOfWork.user())) {
                return new NotChanged("factors.last");
            }
            (last ? all : List.of(found.get())).forEach(factorRepository::delete);
            return changed(SecurityEvent.Kind.FACTOR_REMOVED, found.get().label(), List.of());
        });
    }

    public Change renewRecoveryCodes() {
        return change(all -> all.isEmpty()
                ? new NotChanged("factors.own-first")
                : changed(SecurityEvent.Kind.RECOVERY_CODES, "", codes.renewRecoveryCodes()));
    }

    /** Whether the person must sign in again before a first factor is taken. */
    public boolean isSignInTooOld() {
        return own().isEmpty() && !assurances.isRecent(Caller.current().session());
    }

    private Change change(Function<List<Factor>, Change> work) {
        Assurances.Level level = assurances.read(Caller.current().session());
        if (level == Assurances.Level.FEDERATED) {
            return new NotChanged("provider.decides");
        }
        if (level != Assurances.Level.FULL && level != Assurances.Level.MUST_ADD) {
            throw new FactorDue();
        }
        return isSignInTooOld()
                ? new NotChanged("factors.sign-in-again")
                : unitOfWork.inControlDatabase(() ->
                        work.apply(factorRepository.ofAccount(unitOfWork.user().accountId())));
    }

    private Change changed(SecurityEvent.Kind kind, String subject, List<String> recoveryCodes) {
        unitOfWork.afterCommit(() -> log.record(unitOfWork.user(), kind, subject));
        return new Changed(recoveryCodes);
    }
}
