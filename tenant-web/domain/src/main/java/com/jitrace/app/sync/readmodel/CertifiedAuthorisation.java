package com.jitrace.app.sync.readmodel;

import com.jitrace.app.geo.AreaHierarchy;
import com.jitrace.app.identifier.PartyId;
import com.jitrace.app.identifier.ProductId;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;
import java.util.List;

/** An authorisation on the chain: who gives it to whom, for which acts, products and regions, and how long. */
@Entity
@Table(name = "rm_authorisation")
public class CertifiedAuthorisation {
    @Id
    private String id;

    private String byParty;
    private String toParty;
    private String acts;
    private String products;
    private String regions;

    @Column(name = "from_time")
    private long from;

    @Column(name = "until_time")
    private long until;

    private long revokedAt;
    private String parent = "";

    @SuppressWarnings("NullAway.Init")
    protected CertifiedAuthorisation() {}

    public CertifiedAuthorisation(
            String id,
            PartyId byParty,
            PartyId toParty,
            List<String> acts,
            List<String> products,
            List<String> regions,
            long from,
            long until) {
        this.id = id;
        this.byParty = byParty.value();
        this.toParty = toParty.value();
        this.acts = String.join(" ", acts);
        this.products = String.join(" ", products);
        this.regions = String.join(" ", regions);
        this.from = from;
        this.until = until;
    }

    /** Marks it as a part of another authorisation, with which it ends. */
    public CertifiedAuthorisation below(String authorisation) {
        parent = authorisation;
        return this;
    }

    /** The id of the authorisation that was passed on, or "". */
    public String parent() {
        return parent;
    }

    public String id() {
        return id;
    }

    public PartyId byParty() {
        return new PartyId(byParty);
    }

    public PartyId toParty() {
        return new PartyId(toParty);
    }

    public List<String> acts() {
        return List.of(acts.split(" "));
    }

    /** Product ids, or "*". */
    public List<String> products() {
        return List.of(products.split(" "));
    }

    /** ISO 3166-2 regions or ISO 3166-1 countries, or "*". */
    public List<String> regions() {
        return acts.contains("authorise") ? AreaHierarchy.withoutParts(regionsOnChain()) : regionsOnChain();
    }

    private List<String> regionsOnChain() {
        return List.of(regions.split(" "));
    }

    public long from() {
        return from;
    }

    public long until() {
        return until;
    }

    public boolean revoked() {
        return revokedAt > 0;
    }

    /** Block time of the revocation; 0 = not revoked. */
    public long revokedAt() {
        return revokedAt;
    }

    public void revoke(long at) {
        revokedAt = at;
    }

    /** Whether it allows an act at a time. This is a check for the user's sake; the validators decide, as of the time of the block. */
    public boolean allows(String act, long time) {
        return !revoked() && from <= time && time <= until && acts().contains(act);
    }

    /** Whether it is neither revoked nor over at this time; it may begin later. */
    public boolean lasts(long time) {
        return !revoked() && time <= until;
    }

    public boolean covers(ProductId product) {
        return products().contains("*") || products().contains(product.value());
    }

    /** Whether its scope covers an ISO 3166-2 region. */
    public boolean coversRegion(String region) {
        return regionsOnChain().contains("*")
                || regionsOnChain().contains(region)
                || region.length() > 2 && regionsOnChain().contains(region.substring(0, 2));
    }
}
