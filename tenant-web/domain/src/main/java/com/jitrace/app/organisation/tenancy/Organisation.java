package com.jitrace.app.organisation.tenancy;

import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import org.jspecify.annotations.Nullable;

/** An organisation on the platform, as a row of the control database. */
@Entity
@Table(name = "organisation")
public class Organisation {
    private static final int KEPT_NAME_CHARACTERS_MAX = 100;
    private static final int SUFFIX_DIGITS = 8;

    public enum Kind {
        OPERATOR,
        BRAND,
        PARTNER
    }

    @Id
    private String id;

    @Enumerated(EnumType.STRING)
    private Kind kind;

    private String name;
    private @Nullable String domain;
    private String prefixes;
    private long createdAt;
    private @Nullable String provedBy;
    private long provedAt;

    @SuppressWarnings("NullAway.Init")
    protected Organisation() {}

    Organisation(OrganisationId id, Kind kind, String name, @Nullable String domain, String prefixes, long createdAt) {
        this.id = id.value();
        this.kind = kind;
        this.name = name;
        this.domain = domain;
        this.prefixes = prefixes;
        this.createdAt = createdAt;
    }

    void becomeBrand(NewBrand who) {
        kind = Kind.BRAND;
        name = who.name();
        domain = who.domain();
        prefixes = who.prefixes();
        proved(who.provedBy(), who.provedAt());
    }

    /** Nobody has checked a partner's name, so it gives way to a brand's. The directories of its brands keep the old one. */
    void freeName() {
        name = name.substring(0, Math.min(name.length(), KEPT_NAME_CHARACTERS_MAX)) + suffix();
    }

    private String suffix() {
        return " " + id.substring(0, SUFFIX_DIGITS);
    }

    /** The name that its own people see: without the suffix that tells it from an organisation whose name was checked. */
    public String ownName() {
        return name.endsWith(suffix()) ? name.substring(0, name.length() - suffix().length()) : name;
    }

    Organisation proved(String by, long at) {
        provedBy = by;
        provedAt = at;
        return this;
    }

    /** How the domain was validated ("DNS", "HTTPS", "FILE"), or "". */
    public String provedBy() {
        return provedBy == null ? "" : provedBy;
    }

    /** When the domain was validated, milliseconds since 1970, UTC, or 0. */
    public long provedAt() {
        return provedAt;
    }

    public OrganisationId id() {
        return new OrganisationId(id);
    }

    public Kind kind() {
        return kind;
    }

    public String name() {
        return name;
    }

    /** The validated domain, or "" when there is none. */
    public String domain() {
        return domain == null ? "" : domain;
    }

    public long createdAt() {
        return createdAt;
    }

    /** GS1 company prefixes whose licence the operators have seen, separated by blanks. */
    public String prefixes() {
        return prefixes;
    }
}
