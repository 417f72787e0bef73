package com.jitrace.app.governance;

import com.jitrace.app.organisation.tenancy.OrganisationId;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A brand's application for admission. It is only a row of the control database until the operators have signed a proposal. */
@Entity
@Table(name = "application")
public class BrandApplication {
    public enum State {
        OPEN,
        PROPOSED,
        ADMITTED,
        DECLINED
    }

    @Id
    private String id;

    private String reference;
    private String legalName;
    private String registrationNumber;
    private String displayName;
    private String domain;
    private String prefixes;
    private String contact;
    private String login;
    private long codes;
    private String token;

    @Enumerated(EnumType.STRING)
    private State state;

    private @Nullable String provedBy;
    private long provedAt;
    private long checkedAt;
    private long createdAt;

    private @Nullable String proposalId;
    private String network = "";
    private String partnerId = "";

    @SuppressWarnings("UnusedVariable") // read by SQL
    private long termFrom;

    @SuppressWarnings("NullAway.Init")
    protected BrandApplication() {}

    BrandApplication(String id, String reference, String token, BrandApplicationForm wish, long createdAt) {
        this.id = id;
        this.reference = reference;
        this.token = token;
        this.legalName = wish.legalName();
        this.registrationNumber = wish.registrationNumber();
        this.displayName = wish.displayName();
        this.domain = wish.domain();
        this.prefixes = wish.prefixes();
        this.contact = wish.contact();
        this.login = wish.login();
        this.codes = wish.codes();
        this.state = State.OPEN;
        this.createdAt = createdAt;
        this.termFrom = createdAt;
    }

    BrandApplication by(Optional<OrganisationId> partner) {
        partnerId = partner.map(OrganisationId::value).orElse("");
        return this;
    }

    /** The partner that applies to become a brand; empty for a new organisation. */
    public Optional<OrganisationId> partner() {
        return Optional.of(partnerId).filter(id -> !id.isEmpty()).map(OrganisationId::new);
    }

    BrandApplication from(String net) {
        network = net;
        return this;
    }

    /** The /24 or /48 that it came from, while it is open. */
    String network() {
        return network;
    }

    public String id() {
        return id;
    }

    /** A short reference for correspondence with the applicant. */
    public String reference() {
        return reference;
    }

    public String legalName() {
        return legalName;
    }

    /** Or "". */
    public String registrationNumber() {
        return registrationNumber;
    }

    public String displayName() {
        return displayName;
    }

    public String domain() {
        return domain;
    }

    public String prefixes() {
        return prefixes;
    }

    public String contact() {
        return contact;
    }

    public String login() {
        return login;
    }

    /** The number of codes that the brand applied for. */
    public long codes() {
        return codes;
    }

    /** The text that the applicant must publish at the domain. */
    public String token() {
        return token;
    }

    public State state() {
        return state;
    }

    /** How the domain was validated, or "". */
    public String provedBy() {
        return provedBy == null ? "" : provedBy;
    }

    /** When the domain was validated, milliseconds since 1970, UTC, or 0. */
    public long provedAt() {
        return provedAt;
    }

    /** When the last attempt to validate it was made, or 0. */
    public long checkedAt() {
        return checkedAt;
    }

    public long createdAt() {
        return createdAt;
    }

    /** The newest proposal for this application, or "". */
    public String proposal() {
        return proposalId == null ? "" : proposalId;
    }

    void proposedAs(String proposal) {
        proposalId = proposal;
    }

    void moveTo(State next) {
        state = next;
        network = "";
    }

    void checked(String by, long at) {
        checkedAt = at;
        if (!by.isEmpty()) {
            provedBy = by;
            provedAt = at;
        }
    }
}
