package com.jitrace.app.sync.readmodel;

import com.jitrace.app.identifier.PartyId;
import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Table;

/** A licence on the chain with the number of codes issued under it. */
@Entity
@Table(name = "rm_licence")
public class CertifiedLicence {
    @Id
    private String id;

    private String brand;
    private long granted;
    private long issued;

    @Column(name = "until_time")
    private long until;

    @SuppressWarnings("NullAway.Init")
    protected CertifiedLicence() {}

    public CertifiedLicence(String id, PartyId brand, long granted, long until) {
        this.id = id;
        this.brand = brand.value();
        this.granted = granted;
        this.until = until;
    }

    public String id() {
        return id;
    }

    public PartyId brand() {
        return new PartyId(brand);
    }

    public long granted() {
        return granted;
    }

    public long issued() {
        return issued;
    }

    public long left() {
        return granted - issued;
    }

    /** Last moment of its validity, milliseconds since 1970, UTC. */
    public long until() {
        return until;
    }

    public void use(long codes) {
        issued += codes;
    }

    /** The operators changed the number of codes or the validity. */
    public void regrant(long newGranted, long newUntil) {
        granted = newGranted;
        until = newUntil;
    }
}
