package com.jitrace.app.passport.grant;

import com.jitrace.app.organisation.account.Allowed;
import com.jitrace.app.organisation.account.Role;
import com.jitrace.app.organisation.account.SecurityEvent;
import com.jitrace.app.organisation.account.SecurityLog;
import com.jitrace.app.organisation.credential.Secrets;
import com.jitrace.app.organisation.grantor.Grantor;
import com.jitrace.app.organisation.grantor.GrantorQueries;
import com.jitrace.app.organisation.session.Caller;
import com.jitrace.app.organisation.tenancy.Sql;
import com.jitrace.app.organisation.unitofwork.UnitOfWork;
import com.jitrace.app.passport.subject.PassportSubject;
import com.jitrace.app.passport.subject.PassportSubjects;
import com.jitrace.app.passport.version.Audience;
import com.jitrace.app.table.FieldFault;
import jakarta.enterprise.context.ApplicationScoped;
import jakarta.inject.Inject;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/** Lets a brand's administrator give out and revoke keys to closed fields. Both are written to the security log. */
@ApplicationScoped
@Allowed(Role.BRAND_ADMIN)
public class GrantingPassportAccess {
    public static final int ROWS_MAX = 500;

    private static final int DAYS_MAX = 3650;
    private static final int HOLDER_CHARACTERS_MAX = 120;

    public sealed interface GrantOutcome {}

    /** @param key is not stored, so it can be shown only now */
    public record Granted(PassportGrant grant, String key) implements GrantOutcome {}

    public record NotGranted(List<FieldFault> faults) implements GrantOutcome {}

    private final UnitOfWork unitOfWork;
    private final PassportSubjects subjects;
    private final SecurityLog log;
    private final RandomGenerator random;
    private final GrantorQueries grantorQueries;

    @Inject
    GrantingPassportAccess(
            UnitOfWork unitOfWork,
            PassportSubjects subjects,
            SecurityLog log,
            RandomGenerator random,
            GrantorQueries grantorQueries) {
        this.unitOfWork = unitOfWork;
        this.subjects = subjects;
        this.log = log;
        this.random = random;
        this.grantorQueries = grantorQueries;
    }

    /**
     * @param audience {@code AUTHORITY} or {@code LEGITIMATE_INTEREST}
     * @param subject a model, lot or item with all below it; "" for all passports
     */
    public GrantOutcome grant(String holder, String audience, String subject, int days) {
        Caller.requireRecentFactor();
        Optional<PassportSubject> covered = subjects.find(unitOfWork.user().organisation(), subject);
        List<FieldFault> faults = new ArrayList<>();
        Optional<Grantor> grantor = grantorQueries.of(unitOfWork.user());
        if (grantor.isEmpty()) {
            faults.add(FieldFault.of("holder", "passports.grant-federated"));
        }
        if (holder.isBlank() || holder.length() > HOLDER_CHARACTERS_MAX) {
            faults.add(FieldFault.of("holder", "passports.holder-bad", HOLDER_CHARACTERS_MAX));
        }
        if (!audience.equals(Audience.AUTHORITY.name()) && !audience.equals(Audience.LEGITIMATE_INTEREST.name())) {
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
        long now = unitOfWork.now();
        PassportGrant grant = new PassportGrant(
                unitOfWork.newId(),
                holder.strip(),
                Audience.valueOf(audience),
                covered.map(one -> (one.productName() + " " + one.qualifier()).strip())
                        .orElse(""),
                now,
                now + Duration.ofDays(days).toMillis(),
                grantor.orElseThrow());
        String key = Secrets.random(random);
        return unitOfWork.inOwnDatabase(session -> {
            Sql.of(
                            "INSERT INTO passport_grant (id, token_hash, holder, audience, subject, subject_name, created_at, ends_at, revoked, "
                                    + Grantor.COLUMNS + ") VALUES (?, 0, ?)",
                            List.of(
                                    grant.id(),
                                    Secrets.sha256(key),
                                    grant.holder(),
                                    audience,
                                    covered.map(PassportSubject::key).orElse(""),
                                    grant.covers(),
                                    now,
                                    grant.endsAt()),
                            grant.grantor().values())
                    .execute(session);
            log.record(session, unitOfWork.user(), SecurityEvent.Kind.PASSPORT_GRANTED, grant.holder());
            return new Granted(grant, key);
        });
    }

    /** Those in force whose holder has this text, newest first. */
    public List<PassportGrant> list(String text, int offset) {
        return unitOfWork.inOwnDatabase(session -> PassportGrant.inForce(
                session,
                unitOfWork.now(),
                Sql.of(
                        "holder LIKE ? ORDER BY created_at DESC, id LIMIT ? OFFSET ?",
                        Sql.containing(text),
                        ROWS_MAX,
                        offset)));
    }

    /** Whether it opens nothing until an administrator confirms it. */
    public boolean isSuspended(PassportGrant grant) {
        return !grantorQueries.holds(grant.grantor());
    }

    /** The user takes the grant over, and its key works again. False when it has expired or was revoked. */
    public boolean confirm(String id) {
        Caller.requireRecentFactor();
        return change(id, grantorQueries.required(unitOfWork.user()).assignments(), SecurityEvent.Kind.PASSPORT_GRANTED);
    }

    /** False when no such grant is in force. */
    public boolean revoke(String id) {
        return change(id, Sql.of("revoked = 1"), SecurityEvent.Kind.PASSPORT_REVOKED);
    }

    private boolean change(String id, Sql assignments, SecurityEvent.Kind kind) {
        return unitOfWork.inOwnDatabase(session -> {
            List<PassportGrant> found =
                    PassportGrant.inForce(session, unitOfWork.now(), Sql.of("id = ? FOR UPDATE", Sql.ascii(id)));
            for (PassportGrant grant : found) {
                Sql.of("UPDATE passport_grant SET ? WHERE id = ?", assignments, grant.id())
                        .execute(session);
                log.record(session, unitOfWork.user(), kind, grant.holder());
            }
            return !found.isEmpty();
        });
    }
}
