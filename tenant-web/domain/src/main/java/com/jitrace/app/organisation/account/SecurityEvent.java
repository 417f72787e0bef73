package com.jitrace.app.organisation.account;

import com.jitrace.app.organisation.credential.SecretTokens;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** One entry of an organisation's security log. */
@Entity
@Table(name = "security_event")
public class SecurityEvent {
    public enum Kind {
        SIGN_IN,
        SIGN_IN_REFUSED,
        INVITED,
        WITHDRAWN,
        JOINED,
        ADMINISTRATOR,
        APPOINTMENT_ENDED,
        PERSON_ERASED,
        REPORT_ERASED,
        MAIL_ADDRESS,
        ROLES,
        DISABLED,
        ENABLED,
        PASSWORD,
        PASSWORD_LINK,
        PASSWORD_LINK_CONFIRMED,
        PASSWORD_BY_LINK,
        FACTOR_ADDED,
        FACTOR_REMOVED,
        FACTOR_SHOWN,
        FACTOR_REFUSED,
        RECOVERY_CODES,
        RECOVERED,
        FACTOR_REQUIRED,
        FACTOR_OPTIONAL,
        PROVIDER_SET,
        PROVIDER_REMOVED,
        ACCESS_ENDED,
        KEY_CREATED,
        KEY_ROTATED,
        KEY_REVOKED,
        EXPORT,
        CODES_READ,
        CODES_DELIVERED,
        RESTORED,
        RESTORE_CONFIRMED,
        RESTORE_ENDED,
        RESTORE_REVIEWED,
        THRESHOLDS_CHANGED,
        PACK_ON,
        PACK_OFF,
        PACK_GOODS_RELEASED,
        ROUTE_SAVED,
        ROUTE_DELETED,
        END_ANNOUNCED,
        END_WITHDRAWN,
        ENDED,
        SUSPENDED,
        RESUMED,
        SUPPORT_GRANTED,
        SUPPORT_ENDED,
        SUPPORT_READ,
        DOMAIN_VALIDATED,
        DOMAIN_CHOSEN,
        DOMAIN_REMOVED,
        LEGAL_PAGE,
        CASE_DECIDED,
        CODE_MARKED,
        GOODS_MARKED,
        DELIVERY_CONFIRMED,
        TRANSPORT_CHANGED,
        TRANSPORT_ENDED,
        GATE_OPENED,
        GATE_CLOSED,
        GATE_CHANGED,
        SAMPLING_PLAN_CHANGED,
        WARNING_CLEARED,
        PASSPORT_GRANTED,
        PASSPORT_REVOKED,
        PASSPORT_PERMIT,
        WEBHOOK_ADDED,
        WEBHOOK_CHANGED,
        WEBHOOK_SECRET,
        WEBHOOK_DELETED,
        SITE,
        OWN_KEY_CHANGE,
        OWN_KEY_LOST,
        OWN_KEY_SIGNED,
        OWN_KEY_DECLINED,
        PARTNER_ADMITTED,
        PARTNERSHIP_ACCEPTED,
        CODE_ACCESS_GIVEN,
        CODE_ACCESS_ENDED,
        PARTNERSHIP_ENDED,
        SUPPLY_ALLOWED,
        SUPPLY_ENDED,
        SUPPLY_VOIDED
    }

    static final int TEXT_CHARACTERS_MAX = 120;

    @Id
    @GeneratedValue(strategy = GenerationType.IDENTITY)
    private long id;

    @Enumerated(EnumType.STRING)
    private Kind kind;

    private String accountId;
    private String who;
    private String subject;
    private long at;
    private String address;
    private String hash = "";

    @SuppressWarnings("NullAway.Init")
    protected SecurityEvent() {}

    SecurityEvent(Kind kind, String accountId, String who, String subject, String address) {
        this.kind = kind;
        this.accountId = accountId;
        this.who = cut(who);
        this.subject = cut(subject);
        this.address = address;
    }

    private static String cut(String text) {
        return text.substring(0, Math.min(text.length(), TEXT_CHARACTERS_MAX));
    }

    public long id() {
        return id;
    }

    public Kind kind() {
        return kind;
    }

    /** Name of the user or API client that did it. */
    public String who() {
        return who;
    }

    /** The person or thing concerned; "" when it is the user. */
    public String subject() {
        return subject;
    }

    /** Milliseconds since 1970, UTC. */
    public long at() {
        return at;
    }

    public String accountId() {
        return accountId;
    }

    /** The client's address; "" for jobs and start-up work. */
    public String address() {
        return address;
    }

    /** 64 hex digits; "" for entries that are older than the chain of hashes. */
    public String hash() {
        return hash;
    }

    /** This entry as a new row behind the one with that hash. */
    SecurityEvent after(String previous, long now) {
        SecurityEvent row = new SecurityEvent(kind, accountId, who, subject, address);
        row.at = now;
        row.hash = row.hashAfter(previous);
        return row;
    }

    /** As docs/spec/formats.md says. */
    String hashAfter(String previous) {
        return SecretTokens.sha256(String.join(
                "\n",
                previous,
                Long.toString(at),
                kind.name(),
                accountId,
                address,
                SecretTokens.sha256(who),
                SecretTokens.sha256(subject)));
    }
}
