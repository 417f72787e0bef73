package com.jitrace.app.passport.grant;

import com.jitrace.app.organisation.persistence.EpochMillisConverter;
import com.jitrace.app.passport.subject.PassportSubject;
import com.jitrace.app.passport.version.PassportAudience;
import jakarta.persistence.Convert;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.hibernate.annotations.DynamicUpdate;

/** What a key to closed fields opens, and for whom. The key itself is a secret link. */
@Entity
@Table(name = "passport_grant")
@DynamicUpdate
@SuppressWarnings("UnusedVariable") // queries read some fields
public class PassportAccessKey {
    @Id
    private String id;

    private String holder;

    @Enumerated(EnumType.STRING)
    private PassportAudience audience;

    /** The key of a model, lot or item; "" for all passports of the brand. */
    private String subject;

    private String subjectName;

    @Convert(converter = EpochMillisConverter.class)
    private Instant createdAt;

    @Convert(converter = EpochMillisConverter.class)
    private Instant endsAt;

    private boolean revoked;

    @SuppressWarnings("NullAway.Init")
    protected PassportAccessKey() {}

    /** @param covered with all below it; empty for all passports of the brand */
    PassportAccessKey(
            String id,
            String holder,
            PassportAudience audience,
            Optional<PassportSubject> covered,
            Instant createdAt,
            Duration term) {
        this.id = id;

        this.holder = holder;
        this.audience = audience;
        this.subject = covered.map(PassportSubject::key).orElse("");
        this.subjectName = covered.map(one -> (one.productName() + " " + one.qualifier()).strip())
                .orElse("");
        this.createdAt = createdAt;
        this.endsAt = createdAt.plus(term);
    }

    void revoke() {
        revoked = true;
    }

    public String getId() {
        return id;
    }

    public String getHolder() {
        return holder;
    }

    public PassportAudience getAudience() {
        return audience;
    }

    /** The name of a model, lot or item; "" for all passports of the brand. */
    public String getSubjectName() {
        return subjectName;
    }

    public Instant getEndsAt() {
        return endsAt;
    }
}
