package com.jitrace.app.governance.branddomain;

import jakarta.persistence.Embeddable;
import jakarta.persistence.EmbeddedId;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Table;
import java.io.Serializable;
import java.util.List;
import java.util.Optional;
import org.hibernate.annotations.DynamicUpdate;
import org.jspecify.annotations.Nullable;

/** A domain of a brand, on its way from being named to being printed on labels. */
@Entity
@Table(name = "brand_domain")
@DynamicUpdate
@SuppressWarnings("UnusedVariable") // queries read some fields
public class BrandDomain {
    @Embeddable
    public record Key(String organisationId, String name) implements Serializable {}

    public enum DomainState {
        /** The token was not found yet; nothing is answered under the name. */
        ADDED,
        /** The brand's codes are answered under it, from here on. */
        VALIDATED,
        /** A request has come through DNS and proxy. */
        REACHED,
        /** New labels carry it. */
        ON_LABELS,
        /** Earlier labels may carry it. */
        PRINTED
    }

    @EmbeddedId
    private Key id;

    private String token;

    @Enumerated(EnumType.STRING)
    private DomainState state;

    /** The name once it is validated. Its unique index keeps two brands from validating the same. */
    private @Nullable String validatedName;

    @SuppressWarnings("NullAway.Init")
    protected BrandDomain() {}

    BrandDomain(String brand, String name, String token) {
        this.id = new Key(brand, name);
        this.token = token;
        this.state = DomainState.ADDED;
    }

    void validate() {
        state = DomainState.VALIDATED;
        validatedName = getName();
    }

    void putOnLabels() {
        state = DomainState.ON_LABELS;
    }

    /** Labels that exist still carry it. */
    void takeOffLabels() {
        if (state == DomainState.ON_LABELS) {
            state = DomainState.PRINTED;
        }
    }

    public String getName() {
        return id.name();
    }

    /** To be published for the name. */
    public String getToken() {
        return token;
    }

    public DomainState getState() {
        return state;
    }

    public boolean mayBePrinted() {
        return state == DomainState.ON_LABELS || state == DomainState.PRINTED;
    }

    public boolean isReached() {
        return state == DomainState.REACHED || mayBePrinted();
    }

    static Optional<BrandDomain> named(List<BrandDomain> all, String name) {
        return all.stream().filter(one -> one.getName().equalsIgnoreCase(name)).findFirst();
    }
}
