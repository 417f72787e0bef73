package com.jitrace.app.passport.grant;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.grantor.AccessGrantor;
import com.jitrace.app.organisation.grantor.AccessGrantorValidityQueries;
import com.jitrace.app.organisation.link.NewSecretLink;
import com.jitrace.app.organisation.link.SecretLink;
import com.jitrace.app.organisation.link.SecretLinkPurpose;
import com.jitrace.app.organisation.link.SecretLinkService;
import com.jitrace.app.organisation.session.RequestOrigin;
import com.jitrace.app.organisation.tenancy.AsciiColumn;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.passport.subject.PassportSubject;
import com.jitrace.app.passport.subject.PassportSubjectFinder;
import com.jitrace.app.passport.version.PassportAudience;
import com.jitrace.app.table.FieldFault;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Lets a brand's administrator give out and revoke keys to closed fields. Both are written to the security log. */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class PassportAccessKeyService {
    public static final int ROWS_MAX = 500;

    private static final int DAYS_MAX =
            (int) SecretLinkPurpose.PASSPORT_KEY.term().toDays();
    private static final int HOLDER_CHARACTERS_MAX = 120;

    public sealed interface GrantOutcome {}

    /** @param key is not stored, so it can be shown only now */
    public record Granted(PassportAccessKey grant, String key) implements GrantOutcome {}

    public record NotGranted(List<FieldFault> faults) implements GrantOutcome {}

    private final UnitOfWork unitOfWork;
    private final PassportSubjectFinder passportSubjectFinder;
    private final SecurityLog log;

    private final AccessGrantorValidityQueries accessGrantorValidityQueries;
    private final PassportAccessKeyRepository passportGrantRepository;
    private final SecretLinkService secretLinkService;

    @Inject
    PassportAccessKeyService(
            UnitOfWork unitOfWork,
            PassportSubjectFinder passportSubjectFinder,
            SecurityLog log,
            AccessGrantorValidityQueries accessGrantorValidityQueries,
            PassportAccessKeyRepository passportGrantRepository,
            SecretLinkService secretLinkService) {
        this.unitOfWork = unitOfWork;
        this.passportSubjectFinder = passportSubjectFinder;
        this.log = log;

        this.accessGrantorValidityQueries = accessGrantorValidityQueries;
        this.passportGrantRepository = passportGrantRepository;
        this.secretLinkService = secretLinkService;
    }

    /**
     * @param audience {@code AUTHORITY} or {@code LEGITIMATE_INTEREST}
     * @param subject a model, lot or item with all below it; "" for all passports
     */
    public GrantOutcome grant(String holder, String audience, String subject, int days) {
        RequestOrigin.requireRecentFactor();
        Optional<PassportSubject> covered =
                passportSubjectFinder.find(unitOfWork.user().organisation(), subject);
        List<FieldFault> faults = new ArrayList<>();
        Optional<AccessGrantor> grantor = accessGrantorValidityQueries.of(unitOfWork.user());
        if (grantor.isEmpty()) {
            faults.add(FieldFault.of("holder", "passports.grant-federated"));
        }
        if (holder.isBlank() || holder.length() > HOLDER_CHARACTERS_MAX) {
            faults.add(FieldFault.of("holder", "passports.holder-bad", HOLDER_CHARACTERS_MAX));
        }
        if (!audience.equals(PassportAudience.AUTHORITY.name())
                && !audience.equals(PassportAudience.LEGITIMATE_INTEREST.name())) {
            faults.add(FieldFault.of("audience", "passports.audience-bad"));
        }
        if (covered.isEmpty() && !subject.isBlank()) {
            faults.add(FieldFault.of("subject", "passports.subject-unknown", subject));
        }
        if (days < 1 || days > DAYS_MAX) {
            faults.add(FieldFault.of("days", "passports.days-bad", DAYS_MAX));
        }
        if (!faults.isEmpty()) {
            return new NotGranted(faults);
        }
        String id = unitOfWork.newId();

        PassportAccessKey grant = new PassportAccessKey(
                id, holder.strip(), PassportAudience.valueOf(audience), covered, now(), Duration.ofDays(days));
        return unitOfWork.inTransaction(() -> {
            passportGrantRepository.add(grant);
            log.recordInTransaction(unitOfWork.user(), SecurityEvent.Kind.PASSPORT_GRANTED, grant.getHolder());
            NewSecretLink key = grantor.orElseThrow()
                    .newLink(SecretLinkPurpose.PASSPORT_KEY, id)
                    .lasting(Duration.ofDays(days));
            return new Granted(grant, secretLinkService.issue(key).secret().reveal());
        });
    }

    /** Those in force whose holder has this text, newest first. */
    public List<PassportAccessKey> list(String text, int offset) {
        return unitOfWork.inTransaction(() -> passportGrantRepository.list(text, now(), offset, ROWS_MAX));
    }

    /** Whether it opens nothing until an administrator confirms it. */
    public boolean isSuspended(PassportAccessKey grant) {
        return unitOfWork.readOnly(() -> linksOf(grant)).stream()
                .map(AccessGrantor::of)
                .noneMatch(accessGrantorValidityQueries::holds);
    }

    /** The user takes the grant over, and its key works again. False when it has expired or was revoked. */
    public boolean confirm(String id) {
        RequestOrigin.requireRecentFactor();
        AccessGrantor grantor = accessGrantorValidityQueries.required(unitOfWork.user());
        return change(
                id,
                grant -> linksOf(grant)
                        .forEach(link -> secretLinkService.passTo(
                                link, grantor.accountId(), grantor.generation(), grantor.keyLine())),
                SecurityEvent.Kind.PASSPORT_GRANTED);
    }

    /** False when no such grant is in force. */
    public boolean revoke(String id) {
        return change(id, PassportAccessKey::revoke, SecurityEvent.Kind.PASSPORT_REVOKED);
    }

    private boolean change(String id, Consumer<PassportAccessKey> change, SecurityEvent.Kind kind) {
        return unitOfWork.inTransaction(() -> {
            Optional<PassportAccessKey> found = passportGrantRepository.lock(AsciiColumn.searchValue(id), now());
            found.ifPresent(grant -> {
                change.accept(grant);
                log.recordInTransaction(unitOfWork.user(), kind, grant.getHolder());
            });
            return found.isPresent();
        });
    }

    private List<SecretLink> linksOf(PassportAccessKey grant) {
        return secretLinkService.listOpen(SecretLinkPurpose.PASSPORT_KEY, List.of(grant.getId()));
    }

    private Instant now() {
        return Instant.ofEpochMilli(unitOfWork.now());
    }
}
